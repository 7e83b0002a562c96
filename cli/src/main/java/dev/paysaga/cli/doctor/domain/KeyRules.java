package dev.paysaga.cli.doctor.domain;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Whether a key file decrypts the stored secrets. It reads the format of the starter's {@code SecretSeal}, which would bring Spring. */
public final class KeyRules {

    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    private KeyRules() {}

    /** An encrypted secret: the number of its key, the nonce, and the ciphertext, which is bound to the id of its row. */
    public static final class Secret {
        private final UUID row;
        private final byte[] sealed;

        public Secret(UUID row, byte[] sealed) {
            this.row = row;
            this.sealed = sealed.clone();
        }

        private int keyNumber() {
            return ByteBuffer.wrap(sealed).getInt();
        }

        /** @param line of a key file */
        private boolean opensWith(String line) {
            String[] numberAndKey = line.strip().split("\\s+", 2);
            try {
                if (numberAndKey.length != 2 || Integer.parseInt(numberAndKey[0]) != keyNumber()) {
                    return false;
                }
                Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
                cipher.init(
                        Cipher.DECRYPT_MODE,
                        new SecretKeySpec(Base64.getDecoder().decode(numberAndKey[1]), "AES"),
                        new GCMParameterSpec(TAG_BITS, sealed, Integer.BYTES, NONCE_BYTES));
                cipher.updateAAD(ByteBuffer.allocate(2 * Long.BYTES)
                        .putLong(row.getMostSignificantBits())
                        .putLong(row.getLeastSignificantBits())
                        .array());
                int start = Integer.BYTES + NONCE_BYTES;
                cipher.doFinal(sealed, start, sealed.length - start);
                return true;
            } catch (GeneralSecurityException | IllegalArgumentException unfit) {
                return false;
            }
        }
    }

    /** @param keys the content of the key file */
    public static Finding fit(String file, String keys, String service, List<Secret> secrets) {
        List<Secret> closed = secrets.stream()
                .filter(secret -> keys.lines().noneMatch(secret::opensWith))
                .toList();
        if (closed.isEmpty()) {
            return Finding.ok("The key files decrypt all stored secrets.");
        }
        String numbers = closed.stream().map(Secret::keyNumber).collect(Collectors.toCollection(TreeSet::new)).stream()
                .map(String::valueOf)
                .collect(Collectors.joining(" and "));
        return Finding.failure("Key " + numbers + " of secrets/" + file + " is missing or does not fit the data: "
                + service + " cannot decrypt " + closed.size() + " of " + secrets.size() + " secrets."
                + " Put back the file that encrypted them; see Secrets in docs/operate/containers.md.");
    }
}
