package dev.paysaga.account.settlement.domain;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Decides whether an operator may move a suspended line's money to or from one account. The account must not count the same money twice.
 *
 * @param amount what is in suspense, in minor units
 * @param sender the name of the line's source, and its counterparty
 */
public record Assignment(AssignedLine line, long amount, Part part, Origin origin, String sender) {

    /** A payer can write this too, but that only makes an assignment need another way. */
    private static final Pattern PAYPAL = Pattern.compile("(?i)pay ?pal");

    private static final String OR_OTHER_MONEY = " If the line is other money, record that first.";
    private static final String OR_SHARES = " To assign it anyway, state the line's shares first.";

    /** What is in suspense. */
    public enum Part {
        WHOLE,
        /** What a matched line has beyond its transfers. */
        EXCESS,
        SHORTFALL
    }

    public enum Origin {
        BANK,
        /** A provider whose payments Paysaga makes. */
        CARD_PROVIDER,
        OTHER_PROVIDER
    }

    /**
     * @param otherMoney the ids of which an operator has said that the line is not their money
     * @param providerBehind whether the line's provider may have news about the account's payments that Paysaga lacks
     */
    public record Facts(List<Unconfirmed> ofAccount, Set<UUID> otherMoney, boolean providerBehind) {}

    /** @return why it could post the money twice; empty if it cannot */
    public Optional<String> objection(Facts facts) {
        return facts.ofAccount().stream()
                .filter(other -> mayBe(other) && !facts.otherMoney().contains(other.id()))
                .min(Comparator.comparing(Unconfirmed::state).thenComparing(other -> other.amount() != amount))
                .map(this::explain)
                .or(() -> facts.providerBehind() && part == Part.WHOLE
                        ? Optional.of(
                                "requests to the provider are failing or delayed, so this may belong to a payment that is still to be"
                                        + " updated. Try again once they work.")
                        : Optional.empty());
    }

    /** Whether the line can still be matched with a transfer. The excess of a bank's line can be a further deposit. */
    public boolean isMatchable() {
        return part == Part.WHOLE || (part == Part.EXCESS && origin != Origin.CARD_PROVIDER);
    }

    private boolean mayBe(Unconfirmed other) {
        boolean equal = other.amount() == amount;
        boolean outside = origin != Origin.CARD_PROVIDER;
        boolean named = outside && Long.signum(other.amount()) == Long.signum(amount) && isIn(line.text(), other);
        boolean wholeOutside = outside && part == Part.WHOLE;
        return switch (other.state()) {
            case UNMATCHED -> named || (equal && isMatchable());
            case OWED, BYPASSED -> wholeOutside && equal;
            case IN_SUSPENSE -> named || (outside && equal);
            case WRITTEN_OFF -> named;
            // Release 0.5.0 matched a bare number with any amount, so the earlier line may have been a stranger's.
            case OVERPAID -> named && Words.isBare(other.number());
            case MATCHED_BY_HAND -> named && (Words.isBare(other.number()) || !isIn(other.matchedText(), other));
            case AT_PROVIDER -> wholeOutside && equal && mayBePayPals();
            // PayPal converts and pays out sums, so its lines need no equal amount.
            case BYPASSED_CHARGE -> wholeOutside && (equal || mayBePayPals());
            // Invoices are found by name. A larger line can pay several.
            case PAYABLE_INVOICE, PAID_INVOICE -> equal || (amount > other.amount() && !Words.isBare(other.number()));
            case TRANSFERRED_INVOICE -> equal || !Words.isBare(other.number());
        };
    }

    private boolean isIn(String text, Unconfirmed other) {
        return other.number() instanceof String number && new AssignedLine(line.lineId(), text).names(number);
    }

    public boolean mayBePayPals() {
        return origin == Origin.OTHER_PROVIDER
                || PAYPAL.matcher(line.text() + " " + sender).find();
    }

    private String explain(Unconfirmed other) {
        String belongs =
                "the line seems to belong to transfer " + other.id() + ", which is already posted there in full.";
        String invoice = "the line or the note names " + other.number() + ", but ";
        return switch (other.state()) {
            case UNMATCHED ->
                (other.amount() == amount
                                ? "transfer " + other.id()
                                        + " has already posted this amount there, and awaits its line."
                                : belongs)
                        + " Match the two instead." + OR_OTHER_MONEY;
            case OWED ->
                "work order " + other.id()
                        + " is about a debt of this amount. If the line paid it, record that payment there, and"
                        + " match the two." + OR_OTHER_MONEY;
            case IN_SUSPENSE ->
                belongs + " An earlier line fell short of it: assign that difference to the same account first.";
            case WRITTEN_OFF ->
                belongs + " An earlier line fell short of it: assign this one to where that difference went."
                        + " If it is further money, then record that under a new number.";
            case OVERPAID, MATCHED_BY_HAND ->
                belongs
                        + " It was matched with a line that may have been someone else's. If so, assign this one in its place."
                        + " If this is further money, record it under a new number and match the two.";
            case AT_PROVIDER, BYPASSED_CHARGE, BYPASSED ->
                "card payments whose money Stripe does not hold, such as transfer " + other.id()
                        + ", are already posted there. If this is their money, assign it again and leave the account empty."
                        + " Otherwise record it as a deposit or withdrawal, and match the two.";
            case PAYABLE_INVOICE ->
                invoice + "an order can still pay that reference. Mark order " + other.id()
                        + " as paid outside Paysaga, and try again once that is confirmed." + OR_SHARES;
            case TRANSFERRED_INVOICE ->
                invoice + "together with an earlier line, it would overpay order " + other.id() + "." + OR_SHARES;
            case PAID_INVOICE -> invoice + "order " + other.id() + " is already paid." + OR_SHARES;
        };
    }
}
