package dev.paysaga.reconciliation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Where an order stands and why: one sentence for the person on call. Pure, and checked by the simulation: each event that moves an
 * order on was awaited before.
 *
 * @param reason the first reason that applies
 * @param sentence for people
 * @param awaited answers without which the order does not go on; empty if it is settled or waits for the merchant
 * @param subject the work order or parked event to decide about; null for other reasons
 * @param service that has the subject, or that is late; null for other reasons
 */
public record Standing(
        Reason reason,
        String sentence,
        List<Awaited> awaited,
        @Nullable UUID subject,
        @Nullable String service) {

    /** Why an order is where it is, the most important reason first. */
    public enum Reason {
        SETTLED,
        /** A service could not handle an event of the order. */
        PARKED,
        /** A work order is open. */
        DECISION,
        /** An event waits in an outbox. */
        NOT_PUBLISHED,
        /** A service has not handled an event that is in its topic. */
        NOT_HANDLED,
        /** A service has handled the request and published no answer. */
        NOT_ANSWERED,
        /** The payer has not paid on the provider's page. */
        PAYER,
        /** The merchant has not captured the authorization. */
        MERCHANT,
        /** account-service has the request, and the provider has not completed it. */
        PROVIDER,
        /** No request for the awaited answer is known: an event is missing, or its record is behind. */
        NOT_REQUESTED,
        /** An earlier order with the same reference has not ended. */
        EARLIER_ORDER
    }

    /**
     * An answer that an order waits for.
     *
     * @param events any of these
     * @param service that publishes it
     * @param request the event that asks for it
     */
    public record Awaited(Set<String> events, String service, String request) {}

    /**
     * The order, as order-service states it.
     *
     * @param state code of its state
     * @param requestedRefunds how many refunds have neither succeeded nor failed nor been suspended
     * @param suspendedRefunds how many refunds wait for a decision
     * @param awaitsPayer whether the payer has a payment page
     * @param processing whether it waits for a processing payment
     * @param queued whether it has not been started, because of an earlier order with its reference
     * @param replaced whether its payment page is to be closed
     */
    public record State(
            int state,
            boolean stockCommitted,
            boolean paymentCaptured,
            boolean stockReleased,
            boolean paymentVoided,
            int requestedRefunds,
            int suspendedRefunds,
            boolean card,
            boolean awaitsPayer,
            boolean processing,
            boolean queued,
            boolean replaced) {

        private boolean awaitsEarlierOrder() {
            return queued && state == OrderState.CREATED;
        }

        boolean isSettled() {
            return OrderState.TERMINAL.contains(state);
        }
    }

    /** Something that waits for a person: a parked event or a work order. */
    public record Open(UUID id, String service, String what) {}

    private static final Set<String> STOCK_DECIDED = Set.of("StockReserved", "StockRejected");
    private static final Set<String> PAYMENT_DECIDED = Set.of("PaymentAuthorized", "PaymentDeclined");
    private static final Set<String> PAGE_DECIDED = Set.of("PaymentActionRequired", "PaymentDeclined");
    private static final Set<String> PROCESSED = Set.of("PaymentCaptured", "PaymentAuthorized", "PaymentDeclined");
    private static final Set<String> CAPTURE_DECIDED = Set.of("PaymentCaptured", "CaptureFailed", "PaymentDeclined");
    private static final Set<String> REFUND_DECIDED = Set.of("RefundCompleted", "RefundFailed", "RefundSuspended");

    /** The answers that move an order on. */
    public static List<Awaited> awaited(State order) {
        if (order.awaitsEarlierOrder()) {
            return List.of();
        }
        var awaited = new ArrayList<Awaited>();
        Set<String> payment = order.card() && !order.awaitsPayer() ? PAGE_DECIDED : PAYMENT_DECIDED;
        switch (order.state()) {
            case OrderState.CREATED -> {
                awaited.add(new Awaited(STOCK_DECIDED, "inventory", "OrderPlaced"));
                awaited.add(new Awaited(payment, "account", "StockReserved"));
            }
            case OrderState.STOCK_RESERVED -> awaited.add(new Awaited(payment, "account", "StockReserved"));
            case OrderState.PROCESSING -> awaited.add(new Awaited(PROCESSED, "account", "StockReserved"));
            case OrderState.CAPTURING -> awaited.add(new Awaited(CAPTURE_DECIDED, "account", "CaptureRequested"));
            case OrderState.CONFIRMED -> {
                if (!order.stockCommitted()) {
                    awaited.add(new Awaited(Set.of("StockCommitted"), "inventory", "OrderConfirmed"));
                }
                if (!order.paymentCaptured()) {
                    awaited.add(new Awaited(Set.of("PaymentCaptured"), "account", "OrderConfirmed"));
                }
            }
            case OrderState.CANCELING -> {
                if (!order.stockReleased()) {
                    awaited.add(new Awaited(Set.of("StockReleased"), "inventory", "OrderCanceled"));
                }
                if (!order.paymentVoided()) {
                    awaited.add(new Awaited(Set.of("PaymentVoided"), "account", "OrderCanceled"));
                }
            }
            case OrderState.REFUNDING -> {
                if (order.requestedRefunds() + order.suspendedRefunds() > 0) {
                    awaited.add(new Awaited(REFUND_DECIDED, "account", "RefundRequested"));
                }
            }
            default -> {}
        }
        return List.copyOf(awaited);
    }

    /**
     * Finds the reason.
     *
     * @param events all events of the order
     * @param parked events of the order that a service could not handle
     * @param decisions open work orders about the order
     */
    public static Standing of(
            State order, Collection<OrderEvent> events, List<Open> parked, List<Open> decisions, Instant now) {
        List<Awaited> awaited = awaited(order);
        if (!parked.isEmpty()) {
            Open first = parked.getFirst();
            return new Standing(
                    Reason.PARKED,
                    first.service() + " could not handle an event of this order: " + first.what(),
                    awaited,
                    first.id(),
                    first.service());
        }
        if (!decisions.isEmpty()) {
            Open first = decisions.getFirst();
            return new Standing(
                    Reason.DECISION, "Needs attention: " + first.what(), awaited, first.id(), first.service());
        }
        if (order.isSettled()) {
            return new Standing(
                    Reason.SETTLED,
                    "Settled: the order is " + OrderState.name(order.state()) + ".",
                    awaited,
                    null,
                    null);
        }
        if (order.awaitsEarlierOrder()) {
            return new Standing(
                    Reason.EARLIER_ORDER,
                    "Waiting until an earlier order with the same reference is closed unpaid.",
                    awaited,
                    null,
                    null);
        }
        if (order.state() == OrderState.AUTHORIZED) {
            return new Standing(Reason.MERCHANT, "Waiting for the merchant to capture or cancel.", awaited, null, null);
        }
        return awaited.stream()
                .map(answer -> late(order, answer, awaited, events, now))
                .min(Comparator.comparing(Standing::reason))
                .orElseGet(() -> new Standing(
                        Reason.NOT_REQUESTED,
                        "The order is " + OrderState.name(order.state()) + " and is not waiting for any event.",
                        awaited,
                        null,
                        null));
    }

    /** How far the request for an answer, or the answer itself, has come. */
    private static Standing late(
            State order, Awaited answer, List<Awaited> all, Collection<OrderEvent> events, Instant now) {
        Optional<OrderEvent> answered = latest(events, answer.events());
        if (answered.isPresent() && !answered.get().handledBy().containsKey("order")) {
            return onItsWay(answered.get(), "order", all, now);
        }
        // Before the request is looked up: this wait can outlast the records of the inboxes.
        if (order.processing() && answer.service().equals("account")) {
            String sentence = order.state() == OrderState.CANCELING
                    ? "The payment could not be stopped. If it succeeds, it is refunded some days later, once a bounce is unlikely."
                    : "The payment is processing and not paid yet. The provider can take days to decide.";
            return new Standing(Reason.PROVIDER, sentence, all, null, null);
        }
        Optional<OrderEvent> requested = latest(events, Set.of(answer.request()));
        if (order.card()
                && order.state() == OrderState.REFUNDING
                && requested.isEmpty()
                && latest(events, Set.of("PaymentBalanceChanged")).isPresent()) {
            return new Standing(
                    Reason.PROVIDER,
                    "Waiting for the provider to complete a refund that was made in its dashboard.",
                    all,
                    null,
                    null);
        }
        if (requested.isEmpty()) {
            return new Standing(
                    Reason.NOT_REQUESTED,
                    "Waiting for " + names(answer) + " from " + answer.service() + ", in response to "
                            + answer.request() + ". That event is not recorded yet.",
                    all,
                    null,
                    answer.service());
        }
        OrderEvent request = requested.get();
        Instant handled = request.handledBy().get(answer.service());
        if (handled == null) {
            return onItsWay(request, answer.service(), all, now);
        }
        if (order.awaitsPayer() && order.replaced()) {
            return new Standing(
                    Reason.PROVIDER,
                    "Waiting for the provider to close the payment page, because it has expired or a newer order has the same reference.",
                    all,
                    null,
                    null);
        }
        if (order.awaitsPayer()) {
            return new Standing(Reason.PAYER, "Waiting for the payer to pay.", all, null, null);
        }
        if (order.card() && answer.service().equals("account")) {
            String step = switch (order.state()) {
                case OrderState.CAPTURING -> "capture the payment";
                case OrderState.CANCELING -> "close, void or refund the payment";
                case OrderState.REFUNDING -> "complete a refund";
                default -> "create the payment page";
            };
            return new Standing(Reason.PROVIDER, "Waiting for the provider to " + step + ".", all, null, null);
        }
        return new Standing(
                Reason.NOT_ANSWERED,
                answer.service() + " handled " + request.type() + " " + ago(handled, now) + " and has not published "
                        + names(answer) + " yet.",
                all,
                null,
                answer.service());
    }

    private static Standing onItsWay(OrderEvent event, String consumer, List<Awaited> all, Instant now) {
        return event.isPublished()
                ? new Standing(
                        Reason.NOT_HANDLED,
                        consumer + " has not handled " + event.type() + " yet. It was published " + ago(event.at(), now)
                                + ".",
                        all,
                        null,
                        consumer)
                : new Standing(
                        Reason.NOT_PUBLISHED,
                        event.service() + " stored " + event.type() + " " + ago(event.at(), now)
                                + ", and its relay has not published it yet.",
                        all,
                        null,
                        event.service());
    }

    private static Optional<OrderEvent> latest(Collection<OrderEvent> events, Set<String> types) {
        return events.stream().filter(event -> types.contains(event.type())).max(OrderEvent.BY_TIME);
    }

    private static String names(Awaited answer) {
        return answer.events().stream().sorted().collect(Collectors.joining(" or "));
    }

    private static String ago(Instant time, Instant now) {
        Duration since = Duration.between(time, Objects.requireNonNull(now));
        long seconds = Math.max(0, since.toSeconds());
        if (seconds < 2 * 60) {
            return seconds + " s ago";
        }
        return since.toMinutes() < 2 * 60 ? since.toMinutes() + " minutes ago" : since.toHours() + " hours ago";
    }
}
