package dev.paysaga.account.payment.domain.policy;

import dev.paysaga.account.provider.domain.Outcome;

/** Tells a provider account that takes no payments from a single refused order. */
public final class PageRefusals {

    /** So many refusals in a row need attention. */
    public static final int TOO_MANY = 3;

    private PageRefusals() {}

    /** An unsupported amount concerns only its order. A rejected key counts, because it can still pass its check. */
    public static boolean counts(Outcome ofStart) {
        return ofStart instanceof Outcome.Refused refused
                && !refused.code().equals(Outcome.Refused.AMOUNT_NOT_SUPPORTED);
    }
}
