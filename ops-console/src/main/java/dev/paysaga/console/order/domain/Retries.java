package dev.paysaga.console.order.domain;

import dev.paysaga.events.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What a new refund of an order can be meant for. A retry that is sent as a new return leaves its debt open, so that the payer is repaid
 * twice. So staff must choose, and there is no default.
 *
 * @param failed the failed refunds that retried no other, and those that left a debt
 * @param obstacle why no refund can be retried now; null if one can
 */
public record Retries(List<Failed> failed, @Nullable Obstacle obstacle, String currency) {

    private static final String NEW_RETURN = "new";

    /**
     * @param open what has not been retried, paid elsewhere or written off, in minor units
     * @param canceled as in {@link CardRefund#isCanceledDebt}
     */
    public record Failed(String refundNo, String name, long open, boolean canceled) {}

    public enum Obstacle {
        UNCLEAR(
                "The purpose of an earlier refund is unclear. Answer the order's work order “Refund unclear” before you retry a refund."),
        UNKNOWN(
                "An earlier refund failed, but what is owed for it could not be read. Reload this page before you retry it.");

        private final String text;

        Obstacle(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    /**
     * One answer to the form's question.
     *
     * @param value of the form's field
     * @param retried empty for a new return
     */
    public record Choice(String value, String label, List<Failed> retried) {

        long most() {
            return retried.stream().mapToLong(Failed::open).sum();
        }

        /** As the request has it, for an amount that is not {@link Retries#refusal refused}. */
        public Map<String, Long> replaces(long amount) {
            return retried.stream()
                    .collect(Collectors.toMap(Failed::refundNo, refund -> Math.min(amount, refund.open())));
        }
    }

    private List<Failed> open() {
        return failed.stream().filter(refund -> refund.open() > 0).toList();
    }

    /** Whether the form must ask. */
    public boolean needsChoice() {
        return obstacle != null || !open().isEmpty();
    }

    public List<Choice> choices() {
        var choices = new ArrayList<Choice>();
        List<Failed> open = obstacle == null ? open() : List.of();
        for (Failed refund : open) {
            String label = "A retry of " + refund.name() + ", up to " + format(refund.open())
                    + (refund.canceled() ? ". Staff canceled it, so check that it is still due" : "");
            choices.add(new Choice("refund:" + refund.refundNo(), label, List.of(refund)));
        }
        if (open.size() > 1) {
            long sum = open.stream().mapToLong(Failed::open).sum();
            choices.add(new Choice("all", "A retry of all these refunds, exactly " + format(sum), open));
        }
        choices.add(new Choice(NEW_RETURN, "A new return, in addition to the earlier refunds", List.of()));
        return choices;
    }

    /** @param value of the form's field; empty if the form did not ask */
    public Optional<Choice> choice(String value) {
        String chosen = value.isEmpty() && !needsChoice() ? NEW_RETURN : value;
        return choices().stream()
                .filter(choice -> choice.value().equals(chosen))
                .findFirst();
    }

    /** Why this amount does not fit the choice; null if it does. */
    public @Nullable String refusal(Choice choice, long amount) {
        return switch (choice.retried().size()) {
            case 0 -> null;
            case 1 ->
                amount > choice.most()
                        ? "To retry " + choice.retried().getFirst().name() + ", enter at most " + format(choice.most())
                                + "."
                        : null;
            default -> amount == choice.most() ? null : "To retry all refunds, enter " + format(choice.most()) + ".";
        };
    }

    /** The choice for a confirmation; empty if no refund has failed. */
    public String purpose(Choice choice) {
        if (!choice.retried().isEmpty()) {
            return "This is a retry of " + names(choice.retried()) + ".";
        }
        if (obstacle == null && !open().isEmpty()) {
            return "This is a new return. It does not make up for " + names(open()) + ".";
        }
        return obstacle == null && failed.isEmpty() ? "" : "This is a new return.";
    }

    /** Names the failed refunds that must not be refunded again; null if there are none, or that is not known yet. */
    public @Nullable String warning() {
        List<Failed> settled =
                failed.stream().filter(refund -> refund.open() == 0).toList();
        return settled.isEmpty() || obstacle != null
                ? null
                : "Nothing is owed any more for the failed " + names(settled)
                        + ", for example after a retry, a manual refund or a voucher. Do not refund the same return again.";
    }

    private static String names(List<Failed> refunds) {
        return refunds.stream().map(Failed::name).collect(Collectors.joining(" and "));
    }

    private String format(long minorUnits) {
        return Amounts.format(minorUnits, currency);
    }
}
