package dev.paysaga.simulation;

import dev.paysaga.events.CancelOrder;
import dev.paysaga.events.CaptureOrder;
import dev.paysaga.events.OrderLine;
import dev.paysaga.events.OrderRequested;
import dev.paysaga.events.RefundOrder;
import dev.paysaga.explorer.Command;
import dev.paysaga.explorer.Step;
import dev.paysaga.saga.Handlers;
import java.util.ArrayList;
import java.util.List;
import org.apache.avro.specific.SpecificRecord;

/** Other systems that publish to {@code order.requests}. They consume no events. */
final class ClientRole extends ServiceRole {

    static final String NAME = "client";

    /** The requests that they may publish, all with the same order number. */
    enum Request {
        SAME_ORDER("requests the order", 2),
        OTHER_ORDER("requests another order with the same number", 1),
        INVALID("sends an invalid request", 1);

        private final String text;
        private final int times;

        Request(String text, int times) {
            this.text = text;
            this.times = times;
        }

        String text() {
            return text;
        }

        int times() {
            return times;
        }

        OrderRequested event() {
            return new OrderRequested(
                    SampleData.MERCHANT,
                    SampleData.ONE_TEA.outTradeNo(),
                    SampleData.PAYER,
                    SampleData.EUR,
                    null,
                    List.of(new OrderLine(SampleData.TEA, this == INVALID ? 0L : 1L, SampleData.PRICE)),
                    this == OTHER_ORDER ? "https://elsewhere.example/hook" : null);
        }
    }

    /** Captures and refunds have the number of the first one over HTTP, so that they can repeat it or conflict with it. */
    static List<Command> changes(PaymentWorld world) {
        String number = SampleData.ONE_TEA.outTradeNo();
        var commands = new ArrayList<Command>();
        for (PaymentWorld.Option option : world.options()) {
            switch (option) {
                case CANCEL_RECORD ->
                    commands.add(publishes("a cancellation", new CancelOrder(SampleData.MERCHANT, null, number)));
                case CAPTURE_RECORD ->
                    commands.add(publishes(
                            "a capture", new CaptureOrder(SampleData.MERCHANT, null, number, "capture-1", null, null)));
                case REFUND_RECORD ->
                    commands.add(
                            publishes("a refund of 1", refund().setAmount(1L).build()));
                case FULL_REFUND_RECORD ->
                    commands.add(
                            publishes("a full refund", refund().setAll(true).build()));
                default -> {}
            }
        }
        return commands;
    }

    private static RefundOrder.Builder refund() {
        return RefundOrder.newBuilder()
                .setMerchantId(SampleData.MERCHANT)
                .setOrderId(SampleData.ORDER.toString())
                .setRefundNo("refund-1");
    }

    private static Command publishes(String what, SpecificRecord request) {
        return PaymentWorld.command(
                "another system requests " + what,
                NAME,
                2,
                Command.Origin.OUTSIDE,
                (local, shared) -> Step.of(local, shared, request));
    }

    ClientRole() {
        super(NAME, Handlers.none());
    }

    @Override
    public Object start(int saga) {
        return "";
    }

    @Override
    public Step react(Object event, Object local, Object shared) {
        throw new IllegalArgumentException(NAME + " consumes no events, and received " + event);
    }

    @Override
    public String label(Object local) {
        return "CLIENT";
    }
}
