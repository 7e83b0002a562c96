package dev.paysaga.account.payment.domain.policy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * When a refused refund is tried again.
 *
 * @param now by the database's clock
 * @param pauses after the first refusal, the second, and so on; the attempt after the last pause is the last one
 */
public record AttemptPolicy(Instant now, List<Duration> pauses) {

    /**
     * Three attempts, as the API promises, then an operator decides. Most blocks are lifted within a minute or last for long,
     * so more attempts would not help.
     */
    public static final List<Duration> THREE_ATTEMPTS = List.of(Duration.ofSeconds(5), Duration.ofSeconds(30));

    public AttemptPolicy {
        pauses = List.copyOf(pauses);
    }

    /** Three attempts with the default pauses. */
    public static AttemptPolicy at(Instant now) {
        return new AttemptPolicy(now, THREE_ATTEMPTS);
    }

    /**
     * When the next attempt is due.
     *
     * @param refusals so far, at least 1
     * @return null if there is no further attempt
     */
    public @Nullable Instant nextAfter(int refusals) {
        return refusals > pauses.size() ? null : now.plus(pauses.get(refusals - 1));
    }
}
