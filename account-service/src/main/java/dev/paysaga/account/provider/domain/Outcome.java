package dev.paysaga.account.provider.domain;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The result of one send of a call. It never proves that money moved: only a {@link Snapshot} does. */
public sealed interface Outcome {
    /** For operators; no decision depends on it. */
    Trace trace();

    /**
     * The provider took the call, and may complete it later.
     *
     * @param reference the id of the page, payment or refund
     * @param nextAction present exactly for {@link ProviderCall.Start}
     */
    record Accepted(String reference, @Nullable NextAction nextAction, Trace trace) implements Outcome {}

    /**
     * This send had no effect. An earlier send of the same call may have had one, unless the refusal is replayed.
     *
     * @param code one of the constants here, or the provider's own code
     * @param replayed whether this is the result that the provider stored under the idempotency key
     */
    record Refused(String code, boolean replayed, Trace trace) implements Outcome {
        public static final String AMOUNT_NOT_SUPPORTED = "amount_not_supported";
        public static final String CHARGE_DISPUTED = "charge_disputed";
        public static final String KEY_REJECTED = "key_rejected";
    }

    /**
     * The call may have taken effect, or may still take effect.
     *
     * @param keySpent whether the provider stored this failure, so that the same key only repeats it
     */
    record Unknown(boolean keySpent, Trace trace) implements Outcome {}

    /** The page to send the payer to, and when the provider closes it by itself. */
    record NextAction(String url, Instant expiresAt) {}

    /**
     * @param status the HTTP status; 0 without a response
     * @param requestId the id under which the provider logged the request
     * @param detail a short error code or explanation, without secrets or payer data
     */
    record Trace(
            int status,
            @Nullable String requestId,
            @Nullable String detail) {
        public static final Trace NONE = new Trace(0, null, null);

        public boolean keyRejected() {
            return status == 401 || status == 403;
        }
    }
}
