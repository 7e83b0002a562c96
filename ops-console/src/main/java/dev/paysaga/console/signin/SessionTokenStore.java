package dev.paysaga.console.signin;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;
import javax.crypto.SecretKey;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.security.crypto.encrypt.AesGcmBytesEncryptor;
import org.springframework.security.crypto.encrypt.BytesEncryptor;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;
import tools.jackson.databind.json.JsonMapper;

/** Stores the tokens of sessions, encrypted. Session attributes would not do: a refresh needs a lock that all replicas share. */
@Component
final class SessionTokenStore {

    private static final String SELECT = "select encrypted from session_tokens where session_id = ?::char(36)";

    private final JdbcOperations jdbc;
    private final TransactionOperations transaction;
    private final JsonMapper json;

    /** An issuer that hangs must not occupy more than one pooled connection. */
    private final ReentrantLock refreshing = new ReentrantLock();

    SessionTokenStore(JdbcOperations jdbc, TransactionOperations transaction, JsonMapper json) {
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.json = json;
    }

    public void save(String session, SecretKey key, SessionTokens tokens) {
        jdbc.update("""
                insert into session_tokens (session_id, encrypted) values (?, ?)
                on conflict (session_id) do update set encrypted = excluded.encrypted
                """, session, cipher(key).encrypt(json.writeValueAsBytes(tokens)));
    }

    /** Empty if the session has ended, or the key is not its key. */
    public Optional<SessionTokens> find(String session, SecretKey key) {
        return read(SELECT, session, key);
    }

    /**
     * Replaces a session's tokens, unless a concurrent request has done so. Issuers can revoke a session whose refresh token is used
     * twice.
     *
     * @return the current tokens; empty if the session has ended
     */
    public Optional<SessionTokens> refresh(
            String session, SecretKey key, SessionTokens old, UnaryOperator<SessionTokens> issuer) {
        refreshing.lock();
        try {
            return transaction.execute(status -> {
                Optional<SessionTokens> stored = read(SELECT + " for update", session, key);
                if (!stored.equals(Optional.of(old))) {
                    return stored;
                }
                SessionTokens fresh = issuer.apply(old);
                save(session, key, fresh);
                return Optional.of(fresh);
            });
        } finally {
            refreshing.unlock();
        }
    }

    private Optional<SessionTokens> read(String query, String session, SecretKey key) {
        List<byte[]> rows = jdbc.query(query, (row, number) -> row.getBytes(1), session);
        try {
            return rows.stream()
                    .findFirst()
                    .map(encrypted -> json.readValue(cipher(key).decrypt(encrypted), SessionTokens.class));
        } catch (IllegalStateException wrongKey) {
            return Optional.empty();
        }
    }

    private static BytesEncryptor cipher(SecretKey key) {
        return AesGcmBytesEncryptor.withSecretKey(key).build();
    }
}
