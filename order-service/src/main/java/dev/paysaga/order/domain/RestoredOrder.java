package dev.paysaga.order.domain;

import dev.paysaga.events.CaptureRequested;
import dev.paysaga.events.OrderAuthorized;
import dev.paysaga.events.OrderCaptureFailed;
import dev.paysaga.events.OrderPaid;
import dev.paysaga.events.OrderPlaced;
import dev.paysaga.events.OrderProcessing;
import dev.paysaga.events.RefundRequested;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.apache.avro.specific.SpecificRecord;

/**
 * An order after all published events that its database had lost. {@link PublishedHistory} has the rule for each event.
 *
 * @param <E> an event with the caller's metadata
 * @param steps the events that changed the order, as they were applied
 * @param contradictions the events that cannot be true of the order
 * @param unpublished the events that the lost database had committed and not published, and that no consumed event would cause again
 */
public record RestoredOrder<E>(
        Order order, List<Step<E>> steps, List<E> contradictions, List<SpecificRecord> unpublished) {

    public record Step<E>(E event, Order after) {}

    /** Applies the events until none changes the order, because events of two topics have no common order. */
    public static <E> RestoredOrder<E> of(Order stored, List<E> published, Function<E, SpecificRecord> body) {
        var left = new ArrayList<>(published);
        left.sort(Comparator.comparing(event -> !precedesOutcome(body.apply(event))));
        var steps = new ArrayList<Step<E>>();
        Order now = stored;
        boolean moved = true;
        while (moved) {
            moved = false;
            for (E event : List.copyOf(left)) {
                Order next = PublishedHistory.after(body.apply(event), now);
                if (!next.equals(now)) {
                    steps.add(new Step<>(event, next));
                    left.remove(event);
                    now = next;
                    moved = true;
                }
            }
        }
        Order restored = now;
        left.removeIf(event -> !PublishedHistory.contradicts(body.apply(event), restored));
        if (OtherPayments.isRemoved(restored) && !OtherPayments.isRemoved(stored)) {
            // Kafka may have only one of the two, which have different topics. A repetition has no effect.
            return new RestoredOrder<>(
                    restored, List.copyOf(steps), List.copyOf(left), OtherPayments.removalEvents(restored));
        }
        boolean paidIsPublished = published.stream().map(body).anyMatch(OrderPaid.class::isInstance);
        return new RestoredOrder<>(
                restored,
                List.copyOf(steps),
                List.copyOf(left),
                paidIsPublished ? List.of() : paidEvents(stored, steps, body));
    }

    /** These go first, because they no longer change an order once its OrderCanceled is applied. */
    private static boolean precedesOutcome(SpecificRecord event) {
        return event instanceof OrderPlaced
                || event instanceof OrderProcessing
                || event instanceof OrderAuthorized
                || event instanceof CaptureRequested
                || event instanceof OrderCaptureFailed;
    }

    /** RefundRequested has another topic than OrderPaid, so Kafka can have it alone. The merchant must still be notified of the payment. */
    private static <E> List<SpecificRecord> paidEvents(
            Order stored, List<Step<E>> steps, Function<E, SpecificRecord> body) {
        Order before = stored;
        for (Step<E> step : steps) {
            if (!before.status().isPaid() && body.apply(step.event()) instanceof RefundRequested) {
                return Reactions.paid(PublishedHistory.paidBeforeRefund(before)).events();
            }
            before = step.after();
        }
        return List.of();
    }
}
