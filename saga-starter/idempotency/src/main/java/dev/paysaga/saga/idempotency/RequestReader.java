package dev.paysaga.saga.idempotency;

import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads what identifies a request and its caller. */
interface RequestReader {
    /**
     * @return null if the request is to pass without a key
     * @throws dev.paysaga.saga.web.Problem if it is refused
     */
    @Nullable
    Content read(HttpServletRequest request) throws IOException;

    /** Names the caller if the application declares no {@link KeyOwner}. */
    KeyOwner defaultOwner();

    /** What this thread's caller has besides its name, and a retry needs to get the stored response. */
    List<String> grants();

    record Content(String key, byte[] body, byte[] fingerprint) {}

    /** @param formerScopes see {@link KeyScopes#former}; without the key's own */
    record Keyed(IdempotencyKey key, byte[] fingerprint, List<String> grants, List<String> formerScopes) {}

    static String key(HttpServletRequest request) {
        return IdempotencyKey.parse(Collections.list(request.getHeaders(IdempotencyKey.HEADER)));
    }
}
