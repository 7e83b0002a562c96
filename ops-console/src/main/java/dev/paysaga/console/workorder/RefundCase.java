package dev.paysaga.console.workorder;

import dev.paysaga.console.action.RecordedAction;
import dev.paysaga.console.client.ProposalItem;
import dev.paysaga.console.client.Reply;
import dev.paysaga.console.client.ServiceClient;
import dev.paysaga.console.client.WorkOrderItem;
import dev.paysaga.console.client.WorkOrderText;
import dev.paysaga.console.order.PaymentItem;
import dev.paysaga.console.order.domain.CardRefund;
import dev.paysaga.console.page.Text;
import dev.paysaga.console.workorder.domain.PaymentRefunds;
import dev.paysaga.console.workorder.domain.RefundChoice;
import dev.paysaga.console.workorder.domain.WorkOrderActions;
import dev.paysaga.console.workorder.domain.WorkOrderActions.Option;
import dev.paysaga.events.Amounts;
import dev.paysaga.events.RefundKind;
import dev.paysaga.events.WorkOrderKind;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;

/**
 * A work order with the card payment whose refunds and disputes explain it.
 *
 * @param payment null for other kinds of work order, and if it could not be read
 * @param problem why it could not be read; null otherwise
 */
public record RefundCase(
        WorkOrderItem order,
        @Nullable PaymentItem payment,
        @Nullable String problem) {

    private static final Set<WorkOrderKind> KINDS = EnumSet.of(
            WorkOrderKind.REFUND_OWED,
            WorkOrderKind.REFUND_UNCLEAR,
            WorkOrderKind.REPAID_TWICE,
            WorkOrderKind.CHARGED_BACK);

    static RefundCase of(WorkOrderItem order, ServiceClient services) {
        if (!KINDS.contains(WorkOrderKind.of(order.kind()))) {
            return new RefundCase(order, null, null);
        }
        Reply<PaymentItem> reply = PaymentItem.read(order.aggregateId(), services);
        return new RefundCase(
                order,
                reply.value(),
                reply.problem() == null ? null : (reply.isAnswered() ? "responded: " : "") + reply.problem());
    }

    public PaymentRefunds refunds() {
        return new PaymentRefunds(payment == null ? List.of() : payment.refunds());
    }

    public String format(long minorUnits) {
        return Amounts.format(minorUnits, currency());
    }

    /** Only a captured payment has such work orders, so it has a currency. */
    private String currency() {
        return Objects.requireNonNull(Objects.requireNonNull(payment).currency());
    }

    private boolean isDebt() {
        return order.kind().equals(WorkOrderKind.REFUND_OWED.name());
    }

    private boolean isUnclear() {
        return order.kind().equals(WorkOrderKind.REFUND_UNCLEAR.name());
    }

    /** Whether its decision can name a refund. */
    public boolean choosesRefund() {
        return isUnclear() || isDebt();
    }

    /** The refund that this work order asks about; null if it asks nothing. */
    public @Nullable CardRefund asked() {
        return order.isOpen() && isUnclear() ? refunds().asked().orElse(null) : null;
    }

    /** Whether staff must see the refunds before they pay, so that a bulk action must not. */
    boolean needsCheck() {
        return problem != null || isCanceled();
    }

    private boolean isCanceled() {
        return (order.isOpen() && order.isCanceledRefund())
                || (order.isOpenDebt() && refunds().isDebtCanceled());
    }

    /** The detail of a debt tells staff to pay its sum. Release 0.5.0 wrote that even for a refund that they canceled. */
    public boolean hasMisleadingDetail() {
        boolean mayBeCanceled =
                order.isOpen() ? needsCheck() : refunds().all().stream().anyMatch(CardRefund::wasCanceledByStaff);
        return order.isNarrowed() || (isDebt() && !order.isCanceledRefund() && mayBeCanceled);
    }

    /** @param number of its order; null if it is unknown */
    WorkOrderText text(@Nullable String number) {
        if (order.isNarrowed() && order.refundNo() instanceof String refundNo) {
            return WorkOrderText.closedPart(order, number, Text.capitalized(RefundKind.words(refundNo)), amount());
        }
        WorkOrderText text = isDebt() && isCanceled()
                ? WorkOrderText.canceledRefund(order, number)
                : WorkOrderText.of(order, number);
        if (asked() instanceof CardRefund asked && RefundKind.of(asked.refundNo()) == RefundKind.PAID_ELSEWHERE) {
            return text.aboutManualRefund(format(asked.amount()));
        }
        return problem == null || !order.isOpen()
                ? text
                : new WorkOrderText(
                        text.what(), "Reload this page, and check the refunds before you decide.", null, false);
    }

    /** The amount of the work order, or the payment that it has recorded for one refund; null if there is none. */
    public @Nullable String amount() {
        return order.isNarrowed()
                ? refunds()
                        .paidBy(order.id(), order.aggregateId())
                        .map(paid -> format(paid.amount()))
                        .orElse(null)
                : order.stake();
    }

    /** How the work order was closed, and by whom. */
    public String resolution() {
        String by = " by " + order.actor();
        return WorkOrderActions.of(order.kind(), order.refundNo()).stream()
                .filter(option -> option.action().equals(order.action()))
                .map(option -> "“" + option.label() + "”" + by)
                .findFirst()
                .orElseGet(() -> switch (Objects.requireNonNullElse(order.action(), "")) {
                    case "SETTLED" -> "Closed automatically";
                    case "APPROVE" -> "Approved" + by;
                    case "REJECT" -> "Rejected" + by;
                    case "REDRIVE" -> "Redriven" + by;
                    default -> "Closed" + by;
                });
    }

    /** What the form chose. */
    RefundChoice choice(Option option, DecisionForm form) {
        if (!option.input().choosesRefund()) {
            return new RefundChoice.Whole();
        }
        if (payment == null) {
            return new RefundChoice.Refused("The order's refunds could not be read. Try again.");
        }
        if (!isUnclear()) {
            return RefundChoice.ofDebt(form.refund(), refunds());
        }
        try {
            Long part = form.amount().isBlank() ? null : Long.valueOf(Amounts.parse(form.amount(), currency()));
            return RefundChoice.ofRetry(form.refund(), part, refunds(), currency());
        } catch (NumberFormatException e) {
            return new RefundChoice.Refused(String.valueOf(e.getMessage()));
        }
    }

    /** What a valid choice covers, with its currency. */
    String amount(RefundChoice choice) {
        return choice instanceof RefundChoice.One one
                ? format(one.amount())
                : Objects.requireNonNullElse(order.stake(), "");
    }

    /** For the log of actions. */
    String describe(RefundChoice choice) {
        if (choice instanceof RefundChoice.One one) {
            return amount(choice) + " for " + one.refund().name();
        }
        return asked() instanceof CardRefund asked ? amount(choice) + " of " + asked.name() : "all that is owed";
    }

    /** Why paying may be a mistake. */
    Optional<String> warning() {
        return isCanceled()
                ? Optional.of(
                        "Staff canceled a refund of this order, perhaps as a duplicate. Confirm only if this money is still due.")
                : Optional.empty();
    }

    /** What a proposed decision covers, with its currency; empty if that is unknown. */
    Optional<String> proposed(ProposalItem.Decision decision) {
        if (decision.amount() instanceof Long part && payment != null) {
            return Optional.of(format(part));
        }
        if (decision.refundNo() == null) {
            // A retry without a refund and an amount is limited by the only failed refund, which account-service finds.
            boolean whole = !isUnclear() || decision.action().equals("RETURN");
            return Optional.ofNullable(whole ? order.stake() : null);
        }
        if (!order.isOpen()) {
            return Optional.empty(); // the refunds have changed since
        }
        return refunds()
                .find(decision.refundNo())
                .map(refund -> format(isUnclear() ? refunds().mostRepeated(refund) : refund.owed()));
    }

    /** Why account-service refused a decision, in words for staff; null to show its own text. */
    public @Nullable String refusal(@Nullable RecordedAction action) {
        if (!choosesRefund() || action == null || !(action.status() instanceof Integer status)) {
            return null;
        }
        if (status != HttpStatus.UNPROCESSABLE_CONTENT.value() && status != HttpStatus.CONFLICT.value()) {
            return null;
        }
        if (!order.isOpen()) {
            return "This work order was closed before your decision arrived. Open the order to see whether it has a new one.";
        }
        return status == HttpStatus.CONFLICT.value()
                ? null
                : "This decision does not fit the order's refunds as they are now. Check them below, and decide again.";
    }
}
