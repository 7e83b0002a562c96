package dev.paysaga.console.client;

import static dev.paysaga.console.client.OrderStatement.text;

import dev.paysaga.console.domain.OrderAction;
import dev.paysaga.events.Amounts;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/** An order and its refunds, as rows of order-service's statement. */
public record OrderItem(JsonNode order, List<JsonNode> refunds) {

    private static final int REFUND_FAILED = 3;

    public String number() {
        return text(order, "outTradeNo");
    }

    public String merchant() {
        return text(order, "merchantId");
    }

    public String currency() {
        return text(order, "currency");
    }

    public int state() {
        return order.path("state").asInt(0);
    }

    public boolean isCard() {
        return order.hasNonNull("payment");
    }

    /** The amount of the order, or what was captured of it. */
    public long charged() {
        return order.path(order.hasNonNull("capturedAmount") ? "capturedAmount" : "amount")
                .asLong(0);
    }

    /** What is left after all open and completed refunds. */
    public long refundable() {
        long claimed = refunds.stream()
                .filter(refund -> refund.path("state").asInt(0) != REFUND_FAILED)
                .mapToLong(refund -> refund.path("amount").asLong(0))
                .sum();
        return Math.max(0, charged() - claimed);
    }

    public String format(long minorUnits) {
        return Amounts.format(minorUnits, currency());
    }

    /** Where the payer's money is, for a confirmation. */
    public String payer() {
        return isCard() ? "the payer's card" : merchant() + "/" + text(order, "payerAccountId");
    }

    /** Where the merchant's money is, for a confirmation. */
    public String payee() {
        return "the merchant account of " + merchant();
    }

    public List<OrderAction> actions() {
        return Arrays.stream(OrderAction.values())
                .filter(action -> action.isPossible(state(), refundable()))
                .toList();
    }

    /** Whether the refund with this number exists, so that a retry repeats it, or no refund was made since it got its number. */
    public boolean mayRetryRefund(String number) {
        return refunds.stream().anyMatch(refund -> text(refund, "refundNo").equals(number))
                || number.equals(nextNumber(OrderAction.REFUND));
    }

    /**
     * The number of the next capture or refund. It changes with each of them. Forms that were opened before share one number, so
     * order-service executes only one of them.
     */
    public String nextNumber(OrderAction action) {
        Set<String> used = (action == OrderAction.REFUND
                        ? refunds.stream().map(refund -> text(refund, "refundNo"))
                        : order.path("captures").valueStream().map(capture -> text(capture, "captureNo")))
                .collect(Collectors.toUnmodifiableSet());
        return IntStream.iterate(used.size() + 1, number -> number + 1)
                .mapToObj(number -> "console-" + number)
                .filter(number -> !used.contains(number))
                .findFirst()
                .orElseThrow();
    }
}
