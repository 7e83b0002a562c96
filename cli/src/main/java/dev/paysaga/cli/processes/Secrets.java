package dev.paysaga.cli.processes;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.RSAPublicKeySpec;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Passwords, and the key pair for tokens. They are created at the first start, in a folder that only its owner can read. */
public final class Secrets {

    private static final String PRIVATE = "jwt-private.pem";
    private static final String PUBLIC = "jwt-public.pem";

    private final Path folder;

    public Secrets(Layout layout) {
        this.folder = layout.secrets();
    }

    /** The password of a database role. It is created by the first call. */
    public synchronized String password(String role) {
        Path file = folder.resolve(role + ".password");
        if (!Files.exists(file)) {
            byte[] random = new byte[24];
            new SecureRandom().nextBytes(random);
            write(file, Base64.getUrlEncoder().withoutPadding().encodeToString(random));
        }
        return read(file);
    }

    /** Writes the password of a role to a file, for a program that reads it there. The caller deletes the file. */
    public void copy(String role, Path file) {
        write(file, password(role));
    }

    /** The public key for tokens, as PEM. It is created by the first call. */
    public synchronized Path publicKey() {
        try {
            if (!Files.exists(folder.resolve(PRIVATE))) {
                KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
                generator.initialize(2048);
                Layout.delete(folder.resolve(PUBLIC));
                write(
                        folder.resolve(PRIVATE),
                        pem(
                                "PRIVATE KEY",
                                generator.generateKeyPair().getPrivate().getEncoded()));
            }
            if (!Files.exists(folder.resolve(PUBLIC))) {
                RSAPrivateCrtKey key = privateKey();
                var numbers = new RSAPublicKeySpec(key.getModulus(), key.getPublicExponent());
                write(
                        folder.resolve(PUBLIC),
                        pem(
                                "PUBLIC KEY",
                                KeyFactory.getInstance("RSA")
                                        .generatePublic(numbers)
                                        .getEncoded()));
            }
        } catch (GeneralSecurityException e) {
            throw new StackFailure("Cannot use " + folder.resolve(PRIVATE) + ": " + e.getMessage(), e);
        }
        return folder.resolve(PUBLIC);
    }

    /** The private key for tokens, as PEM, for processes of the stack that create tokens. */
    public Path signingKey() {
        publicKey();
        return folder.resolve(PRIVATE);
    }

    /** The key that encrypts the secrets of webhooks, in the format of notification-service; made when it is asked for. */
    public Path webhookKeys() {
        return keyFile("webhook-keys");
    }

    /** The key with which account-service encrypts the secrets of provider accounts. It is created by the first call. */
    public Path providerKeys() {
        return keyFile("provider-keys");
    }

    private synchronized Path keyFile(String name) {
        Path file = folder.resolve(name);
        if (!Files.exists(file)) {
            byte[] key = new byte[32];
            new SecureRandom().nextBytes(key);
            write(file, "1 " + Base64.getEncoder().encodeToString(key) + "\n");
        }
        return file;
    }

    /**
     * A bearer token for the local stack (JWT, RS256), valid for one day.
     *
     * @param merchant null for an operator
     * @param scopes such as {@code orders:write}
     */
    public String token(String subject, @Nullable String merchant, List<String> scopes) {
        Instant now = Instant.now();
        var token = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.RS256)
                        .type(JOSEObjectType.JWT)
                        .build(),
                new JWTClaimsSet.Builder()
                        .subject(subject)
                        .claim("merchant_id", merchant)
                        .claim("scope", String.join(" ", scopes))
                        .issueTime(Date.from(now))
                        .expirationTime(Date.from(now.plusSeconds(86_400)))
                        .build());
        try {
            publicKey();
            token.sign(new RSASSASigner(privateKey()));
            return token.serialize();
        } catch (GeneralSecurityException | JOSEException e) {
            throw new StackFailure("Cannot sign a token with " + folder.resolve(PRIVATE) + ": " + e.getMessage(), e);
        }
    }

    private RSAPrivateCrtKey privateKey() throws GeneralSecurityException {
        byte[] der =
                Base64.getMimeDecoder().decode(read(folder.resolve(PRIVATE)).replaceAll("-----[A-Z ]+-----", ""));
        return (RSAPrivateCrtKey) KeyFactory.getInstance("RSA").generatePrivate(new PKCS8EncodedKeySpec(der));
    }

    private static String pem(String label, byte[] der) {
        String body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der);
        return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
    }

    private void write(Path file, String text) {
        try {
            if (!Files.exists(folder)) {
                Files.createDirectories(folder.getParent());
                Files.createDirectory(
                        folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            }
            Path draft = file.resolveSibling(file.getFileName() + ".tmp");
            Files.deleteIfExists(draft);
            Files.createFile(draft, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.writeString(draft, text);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new StackFailure("Cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            throw new StackFailure("Cannot read " + file + ": " + e.getMessage(), e);
        }
    }
}
