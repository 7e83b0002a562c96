package dev.paysaga.console.workorder;

import dev.paysaga.console.client.WorkOrderItem;
import dev.paysaga.console.differences.RecordedDifference;
import dev.paysaga.console.workorder.domain.RefundChoice;
import dev.paysaga.console.workorder.domain.WorkOrderActions.Counterparty;
import dev.paysaga.console.workorder.domain.WorkOrderActions.Input;
import dev.paysaga.console.workorder.domain.WorkOrderActions.Option;
import dev.paysaga.events.Amounts;
import dev.paysaga.saga.Names;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What an operator entered to resolve a work order. Fields that the action does not need are empty.
 *
 * @param refund as {@link RefundChoice} reads it
 */
public record DecisionForm(String action, String note, String amount, String account, String currency, String refund) {

    /** The limit of the services. */
    private static final int LONGEST_NOTE = 1000;

    public DecisionForm {
        note = note.strip();
        account = Names.normalized(account);
        currency = currency.strip().toUpperCase(Locale.ROOT);
    }

    /** The form as a page first shows it. A posting is filled in from the difference. */
    static DecisionForm initial(Option option, @Nullable RecordedDifference difference, String suggestedAccount) {
        if (option.input() != Input.POSTING || difference == null || difference.currency() == null) {
            return new DecisionForm(option.action(), "", "", suggestedAccount, "", "");
        }
        String amount = difference.amount() == null
                ? ""
                : Amounts.majorUnits(difference.amount(), difference.currency()).toPlainString();
        // The subject of a difference about an order begins with the order's id.
        boolean aboutAccount = difference.subject().contains("/")
                && !difference.subject().startsWith(difference.about().toString());
        return new DecisionForm(
                option.action(), "", amount, aboutAccount ? difference.subject() : "", difference.currency(), "");
    }

    /** Why posting this amount may be a mistake; empty if nothing is known against it. */
    static String warning(RecordedDifference difference, String amount) {
        String offBy = difference.offBy();
        String mismatch = offBy.isEmpty() || offBy.equals(amount)
                ? ""
                : amount + " does not match the difference of " + offBy + ". ";
        String ofRule = switch (difference.rule()) {
            case "balance-differs-from-ledger", "held-differs-from-ledger", "rollup-differs-from-ledger" ->
                "A stored total is wrong here. A posting moves real money and does not remove this difference.";
            case "wallet-overdrawn" ->
                "If a deposit was lost, send it again instead. A posting would credit the wallet a second time.";
            case "capture-differs-from-provider",
                    "refunds-differ-from-provider",
                    "disputes-differ-from-ledger",
                    "clearing-differs",
                    "canceled-but-open-at-provider" ->
                "A posting changes nothing at the provider and does not remove this difference. Inquire on the order's page first.";
            default -> "";
        };
        return (mismatch + ofRule).strip();
    }

    /** Why the form is refused; null if it is valid. */
    @Nullable
    String refusal(WorkOrderItem order, Option option) {
        if (note.length() > LONGEST_NOTE) {
            return "The note may have " + LONGEST_NOTE + " characters.";
        }
        if (option.counterparty() == Counterparty.NAMED && !account.isEmpty() && !account.contains("/")) {
            return "Enter the account as merchant/account, such as acme/shop.";
        }
        try {
            return switch (option.input()) {
                case NONE, DEBT, REPEATED_REFUND -> null;
                case POSTING -> postingRefusal();
                case CONFIRMED_AMOUNT, ACCOUNT -> {
                    long expected = Objects.requireNonNull(order.amount());
                    yield minorUnits(order) == expected
                            ? null
                            : "To confirm, type the amount: " + Amounts.format(expected, currencyFor(order)) + ".";
                }
            };
        } catch (NumberFormatException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private @Nullable String postingRefusal() {
        if (!account.contains("/") || !currency.matches("[A-Z]{3}")) {
            return "Enter the account as merchant/account, and the currency as a code such as EUR.";
        }
        return Amounts.parse(amount, currency) == 0 ? "The amount must not be zero." : null;
    }

    long minorUnits(WorkOrderItem order) {
        return Amounts.parse(amount, currencyFor(order));
    }

    /** The amount as it was read. */
    String formatted(WorkOrderItem order) {
        return Amounts.format(minorUnits(order), currencyFor(order));
    }

    /** Work orders that take a posting have no money in suspense yet, and so no currency. */
    private String currencyFor(WorkOrderItem order) {
        return Objects.requireNonNullElse(order.currency(), currency);
    }

    /** The request to the service, for a valid form. */
    Map<String, Object> body(WorkOrderItem order, Option option, RefundChoice choice) {
        var body = new LinkedHashMap<String, Object>();
        body.put("action", action);
        if (!note.isEmpty()) {
            body.put("note", note);
        }
        if (option.counterparty() == Counterparty.NAMED && !account.isEmpty()) {
            body.put("account", account);
        }
        if (option.input() == Input.POSTING) {
            body.put("currency", currency);
        }
        if (option.movesMoney()) {
            body.put("amount", minorUnits(order));
        }
        if (choice instanceof RefundChoice.One one) {
            body.put("refundNo", one.refund().refundNo());
            if (one.typed()) {
                body.put("amount", one.amount());
            }
        }
        return body;
    }
}
