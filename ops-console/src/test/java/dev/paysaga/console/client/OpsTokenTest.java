package dev.paysaga.console.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jwt.SignedJWT;
import dev.paysaga.console.shared.ConsoleProperties;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OpsTokenTest {

    @TempDir
    private Path folder;

    @Test
    void a_signed_token_is_used_until_shortly_before_it_expires() throws Exception {
        var now = new AtomicReference<>(Instant.parse("2026-12-01T12:00:00Z"));
        var tokens = new OpsToken(properties(key()), now::get);

        String first = tokens.get();
        Instant expiry =
                SignedJWT.parse(first).getJWTClaimsSet().getExpirationTime().toInstant();
        now.set(expiry.minus(Duration.ofSeconds(61)));
        String later = tokens.get();
        now.set(expiry.minus(Duration.ofSeconds(60)));
        String renewed = tokens.get();

        assertThat(SignedJWT.parse(first).getJWTClaimsSet().getClaim("scope")).isEqualTo("ops:read");
        assertThat(later).isEqualTo(first);
        assertThat(renewed).isNotEqualTo(first);
        assertThat(SignedJWT.parse(renewed).getJWTClaimsSet().getExpirationTime())
                .isAfter(expiry);
    }

    private Path key() throws Exception {
        var generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        String der = Base64.getMimeEncoder()
                .encodeToString(generator.generateKeyPair().getPrivate().getEncoded());
        return Files.writeString(
                folder.resolve("key.pem"), "-----BEGIN PRIVATE KEY-----\n" + der + "\n-----END PRIVATE KEY-----\n");
    }

    private static ConsoleProperties properties(Path signingKey) {
        return new ConsoleProperties(
                Duration.ofMinutes(1),
                Duration.ofSeconds(1),
                0.05,
                Duration.ofSeconds(30),
                Duration.ofDays(30),
                Map.of(),
                null,
                signingKey);
    }
}
