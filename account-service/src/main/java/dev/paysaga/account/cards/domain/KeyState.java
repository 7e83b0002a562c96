package dev.paysaga.account.cards.domain;

import dev.paysaga.account.payment.domain.CardCall;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is known about a provider account's API key. A key can be allowed to capture and not to read the result, which would charge
 * payers whose orders stay unpaid. So only an accepted key creates pages and captures. Calls that return money are always sent.
 */
public enum KeyState {
    ACCEPTED,
    /** It was never checked, or the provider has rejected a request since its last check. */
    UNCHECKED,
    REJECTED;

    /** Checks count against the provider's allowance of reads. */
    public static final Duration CHECK_INTERVAL = Duration.ofDays(1);

    private static final Duration LONGEST_REJECTED_INTERVAL = Duration.ofHours(1);

    public static KeyState of(boolean checked, boolean rejected) {
        if (!checked) {
            return UNCHECKED;
        }
        return rejected ? REJECTED : ACCEPTED;
    }

    /** Whether the call counts as refused without being sent. */
    public boolean refuses(CardCall.Kind call) {
        return this == REJECTED && call == CardCall.Kind.START;
    }

    /** Whether the call waits for the key to pass a check. */
    public boolean delays(CardCall.Kind call) {
        return this != ACCEPTED && call == CardCall.Kind.CAPTURE || this == UNCHECKED && call == CardCall.Kind.START;
    }

    /**
     * The pause after a failed check. It doubles, so that a short rejection ends quickly and a long one costs few requests.
     *
     * @param previous the last check that the pause doubles from; null for the first failure
     */
    public static Duration pauseAfterFailure(@Nullable Instant previous, Instant now, Duration first) {
        Duration doubled =
                previous == null ? first : Duration.between(previous, now).multipliedBy(2);
        return Collections.min(List.of(Collections.max(List.of(first, doubled)), LONGEST_REJECTED_INTERVAL));
    }
}
