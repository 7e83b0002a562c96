package dev.paysaga.console.order;

import dev.paysaga.console.order.domain.ActionNumbers;
import dev.paysaga.console.order.domain.FailedRefunds.WalletRefund;
import dev.paysaga.console.order.domain.OrderAction;
import dev.paysaga.console.recording.SeenOrder;
import dev.paysaga.events.Amounts;
import dev.paysaga.events.PaymentBalance;
import dev.paysaga.events.RefundKind;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** An order and its refunds, as rows of order-service's statement. */
public record OrderItem(OrderRows.Order order, List<OrderRows.Refund> refunds) {

    static final int REFUND_COMPLETED = 2;
    static final int REFUND_FAILED = 3;

    /** By what staff know it: its reference, or else its number. */
    public String number() {
        return Objects.requireNonNullElse(order.reference(), order.outTradeNo());
    }

    public boolean isPaidAnotherWay() {
        return SeenOrder.PAID_ANOTHER_WAY.equals(order.reason());
    }

    /** Whether this order allows that action. Another one with its reference may not. */
    public boolean mayBePaidAnotherWay() {
        boolean unpaid = order.reason() == null
                ? balance().chargedBack() >= balance().taken()
                : !order.reason().equals("ALREADY_PAID");
        return order.reference() != null
                && (!order.anotherWay() || SeenOrder.MARK_REMOVED.equals(order.reason()))
                && unpaid;
    }

    public String merchant() {
        return order.merchantId();
    }

    public String currency() {
        return order.currency();
    }

    public int state() {
        return order.state();
    }

    public boolean isCard() {
        return order.payment() != null;
    }

    /** The amount of the order, or what was captured of it. */
    public long charged() {
        return Objects.requireNonNullElse(order.capturedAmount(), order.amount());
    }

    /** Who owes what, as order-service counts it. */
    public PaymentBalance balance() {
        OrderRows.BalanceFacts facts = Objects.requireNonNullElse(order.balanceFacts(), OrderRows.BalanceFacts.NONE);
        long claimed = refunds.stream()
                .filter(refund -> refund.state() != REFUND_FAILED)
                .mapToLong(OrderRows.Refund::amount)
                .sum();
        long taken = order.paymentCaptured() || order.capturedAmount() != null ? charged() : facts.taken();
        return new PaymentBalance(
                order.reason() != null,
                taken,
                order.refundedAmount() + facts.refunded(),
                claimed - order.refundedAmount(),
                taken == 0 ? 0 : Objects.requireNonNullElse(order.chargedBack(), 0L),
                facts.paidElsewhere(),
                facts.promised(),
                facts.unintended());
    }

    /** What is left after all open and completed refunds, chargebacks and payments elsewhere. */
    public long refundable() {
        return balance().refundable();
    }

    /** Whether a refund has failed, including one in the provider's dashboard that the order knows only by its debt. */
    boolean hasFailedRefund() {
        return balance().promised() > 0
                || !purposes().isEmpty()
                || refunds.stream().anyMatch(refund -> refund.state() == REFUND_FAILED);
    }

    List<WalletRefund> walletRefunds() {
        return refunds.stream()
                .map(refund -> new WalletRefund(
                        refund.refundNo(),
                        refund.amount(),
                        refund.state() == REFUND_FAILED,
                        purpose(refund).replaces()))
                .toList();
    }

    /** What account-service has reported, or else what the request stated. */
    public OrderRows.Purpose purpose(OrderRows.Refund refund) {
        return purposes()
                .getOrDefault(
                        refund.refundNo(),
                        new OrderRows.Purpose(Objects.requireNonNullElse(refund.replaces(), Map.of()), 0, 0, null));
    }

    /** The dashboard refunds that are owed or unclear, but are not among the order's refunds, by number. */
    public Map<String, OrderRows.Purpose> unlistedRefunds() {
        var unlisted = new TreeMap<>(purposes());
        refunds.forEach(refund -> unlisted.remove(refund.refundNo()));
        unlisted.values().removeIf(purpose -> purpose.owed() == 0 && purpose.unclear() == 0);
        return unlisted;
    }

    private Map<String, OrderRows.Purpose> purposes() {
        OrderRows.BalanceFacts facts = Objects.requireNonNullElse(order.balanceFacts(), OrderRows.BalanceFacts.NONE);
        return Objects.requireNonNullElse(facts.refunds(), Map.of());
    }

    public String refundName(String refundNo) {
        return isCard() ? RefundKind.words(refundNo) : "refund " + refundNo;
    }

    /** For each product that was sold from stock, the units that no refund has restocked or claimed; sorted by product. */
    public List<OrderRows.Units> restockable() {
        List<OrderRows.Line> sold = order.captures().stream()
                .filter(capture -> capture.status().equals("COMPLETED"))
                .map(OrderRows.Capture::lines)
                .findFirst()
                .orElse(order.lines());
        var left = new TreeMap<String, Long>();
        sold.stream()
                .filter(line -> line.kind() == null || line.kind().equals("STOCKED"))
                .forEach(line -> left.merge(line.sku(), line.quantity(), Long::sum));
        refunds.stream()
                .flatMap(refund -> claimedUnits(refund).stream())
                .forEach(units -> left.computeIfPresent(units.sku(), (sku, before) -> before - units.quantity()));
        return left.entrySet().stream()
                .map(entry -> new OrderRows.Units(entry.getKey(), entry.getValue()))
                .toList();
    }

    /** What it has restocked, or certainly will. {@code restocked} is null if that is what its request named. */
    private static List<OrderRows.Units> claimedUnits(OrderRows.Refund refund) {
        return Objects.requireNonNullElse(
                refund.restocked(),
                refund.state() != REFUND_FAILED || refund.reversed() ? refund.restock() : List.of());
    }

    /** What became of its units; null if it is open, or was completed with the units that it named. */
    public @Nullable String restockOutcome(OrderRows.Refund refund) {
        List<OrderRows.Units> units = claimedUnits(refund);
        boolean failed = refund.state() == REFUND_FAILED;
        if (!failed && refund.state() != REFUND_COMPLETED) {
            return null;
        }
        if (units.equals(refund.restock())) {
            return failed && !units.isEmpty() ? "Restocked" : null;
        }
        if (isRestockMissed(refund)) {
            return "Not restocked. Unless a retry restocks them, correct the stock";
        }
        return units.isEmpty() ? "Not restocked by this refund" : "Restocked: " + OrderRows.Units.text(units);
    }

    /** For the refund form: what a retry does with the units of each failed refund. */
    public List<String> restockNotes() {
        return refunds.stream()
                .filter(refund -> refund.state() == REFUND_FAILED)
                .filter(refund ->
                        isRestockMissed(refund) || !claimedUnits(refund).isEmpty())
                .map(refund -> "The failed " + refundName(refund.refundNo())
                        + (isRestockMissed(refund)
                                ? " has not restocked " + OrderRows.Units.text(refund.restock())
                                        + ". Its first retry restocks them."
                                : " has restocked " + OrderRows.Units.text(claimedUnits(refund))
                                        + ". A retry does not restock them again."))
                .toList();
    }

    /** Releases up to 0.7.0 restocked nothing for a refund that failed before it was completed. */
    private static boolean isRestockMissed(OrderRows.Refund refund) {
        return refund.restocked() == null
                && !refund.restock().isEmpty()
                && claimedUnits(refund).isEmpty();
    }

    public String format(long minorUnits) {
        return Amounts.format(minorUnits, currency());
    }

    /** Where the payer's money is, for a confirmation. */
    public String payer() {
        if (order.payment() == null) {
            return merchant() + "/" + order.payerAccountId();
        }
        return order.payment().isCheckout() ? "the payer's payment method" : "the payer's card";
    }

    /** Where the merchant's money is, for a confirmation. */
    public String payee() {
        return "the merchant account of " + merchant();
    }

    /** Whether a refund is held back until staff say what it is for. Another one might repay the same return. */
    public boolean hasWaitingRefund() {
        return purposes().values().stream().anyMatch(purpose -> Boolean.TRUE.equals(purpose.waiting()));
    }

    public List<OrderAction> actions() {
        return Arrays.stream(OrderAction.values())
                .filter(action -> action.isPossible(state(), refundable()))
                .filter(action -> action != OrderAction.REFUND || !hasWaitingRefund())
                .toList();
    }

    /** The numbers of its refunds for {@code REFUND}, and otherwise of its captures. */
    public ActionNumbers numbers(OrderAction action) {
        return new ActionNumbers((action == OrderAction.REFUND
                        ? refunds.stream().map(OrderRows.Refund::refundNo)
                        : order.captures().stream().map(OrderRows.Capture::captureNo))
                .collect(Collectors.toUnmodifiableSet()));
    }
}
