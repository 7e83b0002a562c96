package dev.paysaga.account.settlement.domain;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * An operator's decision to move a suspended line's money to or from one account.
 *
 * @param amount what is in suspense, in minor units
 */
public record Assignment(AssignedLine line, long amount) {

    /** What became of the amount by which another line fell short of a transfer. */
    public enum Shortfall {
        /** The transfer has no line yet. */
        UNMATCHED,
        IN_SUSPENSE,
        /** It went to fees or out of the ledger, so the account has kept the transfer's full amount. */
        WRITTEN_OFF,
        /** An operator has matched the transfer with lines that do not name it, which can be a mistake. */
        MATCHED_BY_HAND
    }

    /**
     * A deposit or withdrawal that has changed the account by more than its lines have confirmed.
     *
     * @param missing minor units, with the sign of its line
     */
    public record Unconfirmed(UUID transferId, String number, long missing, Shortfall shortfall) {}

    /** @return why it could post the money twice; empty if it cannot */
    public Optional<String> objection(List<Unconfirmed> ofAccount) {
        return ofAccount.stream()
                .filter(transfer -> Long.signum(transfer.missing()) == Long.signum(amount)
                        && (line.names(transfer.number())
                                || transfer.shortfall() == Shortfall.IN_SUSPENSE && transfer.missing() == amount))
                .findFirst()
                .map(transfer -> "the line seems to belong to transfer " + transfer.transferId()
                        + ", which is already posted there in full"
                        + switch (transfer.shortfall()) {
                            case UNMATCHED -> ". Match the two instead.";
                            case IN_SUSPENSE ->
                                ". An earlier line fell short of it: assign that difference to the same account first.";
                            case WRITTEN_OFF ->
                                ". An earlier line fell short of it: assign this one to where that difference went."
                                        + " If it is further money, then record that under a new number.";
                            case MATCHED_BY_HAND ->
                                ". It was matched by hand with a line that does not name it. If that line was someone else's,"
                                        + " assign this one in its place. If this is further money, record it under a new number and match the two.";
                        });
    }
}
