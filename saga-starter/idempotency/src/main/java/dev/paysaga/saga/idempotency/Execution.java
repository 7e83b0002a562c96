package dev.paysaga.saga.idempotency;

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

    /** A request between the claim of its key and its response. It ends once, on the thread that began it. */
    interface Attempt {
        /** @param failed whether the request ended with an unhandled exception */
        Outcome end(boolean failed);
    }

    Attempt begin(SynchronousRequest request, BufferedResponse response, IdempotencyKey key, UUID token);

    static boolean isDecided(BufferedResponse response) {
        return response.getStatus() < 500 && !NOT_DECIDED.contains(response.getStatus());
    }
}
