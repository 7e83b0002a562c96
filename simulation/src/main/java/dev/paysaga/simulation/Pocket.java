package dev.paysaga.simulation;

import org.jspecify.annotations.Nullable;

/**
 * What has happened to the payer outside the provider's books. No service sees it.
 *
 * @param paidElsewhere what staff have paid the payer in another way
 * @param waived what staff have decided no longer to owe
 * @param accepted the last debt of the payer that staff have accepted
 * @param overpaid the first refund or decision that paid too much by the books at that moment; null if there was none
 */
record Pocket(
        long paidElsewhere,
        long waived,
        long accepted,
        @Nullable String overpaid) {

    static final Pocket EMPTY = new Pocket(0, 0, 0, null);

    /** @param most what the payer should get back at most */
    Pocket checked(String what, long amount, ProviderBooks books, long most) {
        long back = books.returning() + paidElsewhere;
        return overpaid != null || back + amount <= most
                ? this
                : new Pocket(
                        paidElsewhere,
                        waived,
                        accepted,
                        what + " " + amount + " after " + back + " of " + most + " went back");
    }

    Pocket paid(long amount) {
        return new Pocket(paidElsewhere + amount, waived, accepted, overpaid);
    }

    /** @param owedToPayer as the work order showed it */
    Pocket writtenOff(long owedToPayer) {
        return new Pocket(paidElsewhere, waived + Math.max(0, owedToPayer), Math.min(0, owedToPayer), overpaid);
    }
}
