package dev.paysaga.saga.idempotency;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import java.io.IOException;
import java.util.Set;
import java.util.UUID;

/** How a request that holds its key runs, and what then becomes of the key: {@code saga.idempotency.transactions}. */
interface Execution {

    /** Refusals that depend on more than the request, such as the token or the time: the same request can succeed later. */
    Set<Integer> NOT_DECIDED = Set.of(400, 401, 403, 405, 406, 413, 415, 429);

    enum Outcome {
        /** The key is kept. */
        STORED,
        /** Nothing was committed, so the key can be released. */
        NOT_STORED,
        /** The lease had ended and another request has taken over. Nothing was committed. */
        FENCED
    }

    /** The keys, for one statement before or after {@link #run}. */
    KeyStore keys();

    Outcome run(
            SynchronousRequest request, BufferedResponse response, FilterChain chain, IdempotencyKey key, UUID token)
            throws ServletException, IOException;

    static boolean isDecided(BufferedResponse response) {
        return response.getStatus() < 500 && !NOT_DECIDED.contains(response.getStatus());
    }
}
