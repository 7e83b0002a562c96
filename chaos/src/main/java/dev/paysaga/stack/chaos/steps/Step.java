package dev.paysaga.stack.chaos.steps;

import static java.util.Objects.requireNonNull;

import dev.paysaga.stack.chaos.clients.Flow;
import dev.paysaga.stack.chaos.clients.Flow.Action;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/**
 * One transaction of a service on the path of an order.
 *
 * @param cue what sets it off
 * @param detail the consumer group of an EVENT; the first event that a REQUEST or RESPONSE publishes
 */
record Step(Flow flow, String service, Kind kind, Cue cue, String detail) {

    enum Kind {
        /** Of a merchant. */
        REQUEST,
        /** The provider's request after a payment. */
        CALLBACK,
        /** A worker records what the provider has responded. */
        RESPONSE,
        EVENT
    }

    sealed interface Cue {}

    record ByClient(Action action) implements Cue {}

    record ByEvent(String producer, String type) implements Cue {}

    /**
     * Finds the steps of an undisturbed order: each of its events at each consumer, and each other transaction that has published one.
     *
     * @param actions of its client, each with the number of events before it
     */
    static List<Step> of(Flow flow, Trail trail, Map<Action, Integer> actions) {
        var steps = new LinkedHashSet<Step>();
        var lastCue = new HashMap<String, Cue>();
        var transactions = new HashSet<String>();
        for (int index = requireNonNull(actions.get(flow.start()));
                index < trail.events().size();
                index++) {
            if (actions.getOrDefault(Action.PAY, -1) == index) {
                lastCue.put("account", new ByClient(Action.PAY));
                steps.add(new Step(flow, "account", Kind.CALLBACK, new ByClient(Action.PAY), "callback"));
            }
            Trail.Event event = trail.events().get(index);
            if (!trail.isReaction(event) && transactions.add(event.service() + event.at())) {
                Cue cue = lastCue.getOrDefault(event.service(), new ByClient(flow.start()));
                steps.add(new Step(
                        flow, event.service(), steps.isEmpty() ? Kind.REQUEST : Kind.RESPONSE, cue, event.type()));
            }
            for (String group : event.groups()) {
                var cue = new ByEvent(event.service(), event.type());
                lastCue.put(Trail.serviceOf(group), cue);
                steps.add(new Step(flow, Trail.serviceOf(group), Kind.EVENT, cue, group));
            }
        }
        // After its first step, a refund through Kafka is a wallet refund.
        return flow == Flow.KAFKA_REFUND ? List.of(steps.getFirst()) : List.copyOf(steps);
    }

    String name() {
        return switch (kind) {
            case REQUEST ->
                isConsumed()
                        ? "RefundOrder"
                        : flow.start() == Action.PLACE ? "POST /v1/orders" : "POST /v1/orders/{id}/refunds";
            case CALLBACK -> "provider's callback";
            case RESPONSE -> "provider's response: " + detail;
            case EVENT -> ((ByEvent) cue).type();
        };
    }

    /** Transactions that are held side by side need different merchants, or they would wait for each other's accounts and stock. */
    int merchant() {
        return switch (kind) {
            case EVENT -> detail.endsWith(".forward") ? 0 : 1;
            case REQUEST, CALLBACK -> 2;
            case RESPONSE -> flow.start() == Action.PLACE ? 3 : 4;
        };
    }

    /** Whether a Kafka consumer runs it. */
    boolean isConsumed() {
        return kind == Kind.EVENT || flow == Flow.KAFKA_REFUND;
    }

    boolean consumesFrom(String producer) {
        return cue instanceof ByEvent event && event.producer().equals(producer);
    }
}
