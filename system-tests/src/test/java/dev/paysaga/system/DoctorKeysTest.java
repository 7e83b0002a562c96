package dev.paysaga.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.doctor.domain.Finding;
import dev.paysaga.cli.doctor.domain.KeyRules;
import dev.paysaga.saga.secret.SecretSeal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code doctor} reads what the services encrypt, with code of its own. */
final class DoctorKeysTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2 <a>                | OK
            3 <b>\\n\\n 2  <a> \\n | OK
            2 <b>                | FAILURE
            1 <a>                | FAILURE
            2 not-a-key          | FAILURE
            ''                   | FAILURE
            """)
    void a_key_fits_only_if_it_decrypts_the_stored_secrets(String keys, Finding.Level level, @TempDir Path folder)
            throws IOException {
        UUID row = UUID.randomUUID();
        byte[] sealed = SecretSeal.of(Files.writeString(folder.resolve("keys"), file("2 <a>")), "keys")
                .seal("whsec".getBytes(UTF_8), row);

        Finding finding =
                KeyRules.fit("webhook-keys", file(keys), "notification", List.of(new KeyRules.Secret(row, sealed)));

        assertThat(finding.level()).isEqualTo(level);
        assertThat(finding.text().startsWith("Key 2 of secrets/webhook-keys")).isEqualTo(level != Finding.Level.OK);
    }

    private static String file(String keys) {
        return keys.replace("\\n", "\r\n").replace("<a>", key("a")).replace("<b>", key("b"));
    }

    private static String key(String letter) {
        return Base64.getEncoder().encodeToString(letter.repeat(32).getBytes(UTF_8));
    }
}
