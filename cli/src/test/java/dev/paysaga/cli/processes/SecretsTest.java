package dev.paysaga.cli.processes;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jwt.SignedJWT;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Map;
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

    @Test
    void a_token_is_valid_for_a_day_and_names_a_merchant_only_if_it_has_one(@TempDir Path state) throws Exception {
        var secrets = new Secrets(new Layout(state, state));
        SignedJWT token = SignedJWT.parse(secrets.token("shop", "acme", List.of("orders:read", "orders:write")));
        byte[] der = Base64.getMimeDecoder()
                .decode(Files.readString(secrets.publicKey()).replaceAll("-----[A-Z ]+-----", ""));
        var key = (RSAPublicKey) KeyFactory.getInstance("RSA").generatePublic(new X509EncodedKeySpec(der));
        long issued = token.getJWTClaimsSet().getIssueTime().toInstant().getEpochSecond();

        assertThat(token.verify(new RSASSAVerifier(key))).isTrue();
        assertThat(token.getHeader().toJSONObject()).isEqualTo(Map.of("alg", "RS256", "typ", "JWT"));
        assertThat(token.getPayload().toJSONObject())
                .isEqualTo(Map.of(
                        "sub",
                        "shop",
                        "merchant_id",
                        "acme",
                        "scope",
                        "orders:read orders:write",
                        "iat",
                        issued,
                        "exp",
                        issued + 86_400));
        assertThat(SignedJWT.parse(secrets.token("operator", null, List.of("ops")))
                        .getPayload()
                        .toJSONObject())
                .containsOnlyKeys("sub", "scope", "iat", "exp");
    }
}
