package dev.paysaga.cli.processes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SecretsTest {

    @Test
    void a_lost_public_key_is_derived_from_the_private_one_which_stays(@TempDir Path state) throws IOException {
        var secrets = new Secrets(new Layout(state, state));
        String signing = Files.readString(secrets.signingKey());
        String verifying = Files.readString(secrets.publicKey());

        Files.delete(secrets.publicKey());

        assertThat(secrets.publicKey()).hasContent(verifying);
        assertThat(secrets.signingKey()).hasContent(signing);
    }
}
