package dev.paysaga.console.client;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.paysaga.console.shared.ConsoleProperties;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;

/**
 * The console's bearer token for the services: read from a file, or signed with its own key for a few minutes. A signed token is used
 * until shortly before it expires. The same key signs the tokens of named operators.
 */
@Component
public final class OpsToken implements Supplier<String> {

    private static final Duration LIFETIME = Duration.ofMinutes(5);

    /** The services' clocks may be ahead, and a request may wait. */
    private static final Duration RENEWED_BEFORE = Duration.ofMinutes(1);

    private static final Claims OWN = new Claims("console", "ops:read");

    private final ConsoleProperties properties;
    private final InstantSource clock;
    private final Map<Claims, Signed> latest = new ConcurrentHashMap<>();

    private record Claims(String subject, String scope) {}

    private record Signed(String token, Instant renewAt) {}

    @Autowired
    OpsToken(ConsoleProperties properties) {
        this(properties, InstantSource.system());
    }

    OpsToken(ConsoleProperties properties, InstantSource clock) {
        this.properties = properties;
        this.clock = clock;
    }

    @Override
    public String get() {
        Path file = properties.tokenFile();
        try {
            return file == null
                    ? signed(OWN, LIFETIME.minus(RENEWED_BEFORE))
                    : Files.readString(file).strip();
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** A token for an operator. It has at least four minutes left, for a request that makes several slow calls. */
    public String of(String subject, List<String> scopes) {
        return signed(new Claims(subject, String.join(" ", scopes)), RENEWED_BEFORE);
    }

    private String signed(Claims claims, Duration usedFor) {
        Instant now = clock.instant();
        Signed known = latest.get(claims);
        if (known == null || !now.isBefore(known.renewAt())) {
            try {
                known = new Signed(sign(claims, now), now.plus(usedFor));
            } catch (IOException e) {
                throw unreadable(e);
            } catch (GeneralSecurityException | JOSEException e) {
                throw new IllegalStateException(
                        "Could not sign a token with paysaga.reconciliation.signing-key: " + e.getMessage(), e);
            }
            latest.put(claims, known);
        }
        return known.token();
    }

    private static UncheckedIOException unreadable(IOException e) {
        return new UncheckedIOException(
                "Could not read the token file or signing key of the console: " + e.getMessage(), e);
    }

    private String sign(Claims claims, Instant now) throws IOException, GeneralSecurityException, JOSEException {
        var token = new SignedJWT(
                new JWSHeader(JWSAlgorithm.RS256),
                new JWTClaimsSet.Builder()
                        .subject(claims.subject())
                        .claim("scope", claims.scope())
                        .issueTime(Date.from(now))
                        .expirationTime(Date.from(now.plus(LIFETIME)))
                        .build());
        token.sign(new RSASSASigner(key(Objects.requireNonNull(properties.signingKey()))));
        return token.serialize();
    }

    private static PrivateKey key(Path pem) throws IOException, GeneralSecurityException {
        String base64 = Files.readString(pem).replaceAll("-----[A-Z ]+-----", "");
        byte[] der = Base64.getMimeDecoder().decode(base64);
        return KeyFactory.getInstance("RSA").generatePrivate(new PKCS8EncodedKeySpec(der));
    }
}
