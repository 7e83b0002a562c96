package dev.paysaga.chaos.steps;

import static java.util.Objects.requireNonNull;

import dev.paysaga.chaos.clients.Flow;
import dev.paysaga.chaos.clients.Flow.Action;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/**
 * One transaction of a service on the path of an order.
 *
 * @param cue what sets it off
 * @param group the consumer group of an EVENT; otherwise empty
 * @param firstEvent the type of the first event that a REQUEST or RESPONSE publishes; otherwise empty
 */
record Step(Flow flow, String service, Kind kind, Cue cue, String group, String firstEvent) {

    enum Kind {
        /** Of a merchant. */
        REQUEST,
        /** The provider's request after a payment. */
        CALLBACK,
        /** A worker records what the provider has responded. */
        RESPONSE,
        EVENT
    }

    /** Transactions that are held side by side need different merchants, or they would wait for each other's accounts and stock. */
    enum Merchant {
        FOR_FORWARD_EVENTS,
        FOR_COMPENSATIONS,
        FOR_REQUESTS,
        FOR_PAYMENT_RESPONSES,
        FOR_REFUND_RESPONSES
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
                steps.add(new Step(flow, "account", Kind.CALLBACK, new ByClient(Action.PAY), "", ""));
            }
            Trail.Event event = trail.events().get(index);
            if (!trail.isReaction(event) && transactions.add(event.service() + event.at())) {
                Cue cue = lastCue.getOrDefault(event.service(), new ByClient(flow.start()));
                Kind kind = steps.isEmpty() ? Kind.REQUEST : Kind.RESPONSE;
                steps.add(new Step(flow, event.service(), kind, cue, "", event.type()));
            }
            for (String group : event.groups()) {
                var cue = new ByEvent(event.service(), event.type());
                lastCue.put(Trail.serviceOf(group), cue);
                steps.add(new Step(flow, Trail.serviceOf(group), Kind.EVENT, cue, group, ""));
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
            case RESPONSE -> "provider's response: " + firstEvent;
            case EVENT -> ((ByEvent) cue).type();
        };
    }

    Merchant merchant() {
        return switch (kind) {
            case EVENT -> group.endsWith(".forward") ? Merchant.FOR_FORWARD_EVENTS : Merchant.FOR_COMPENSATIONS;
            case REQUEST, CALLBACK -> Merchant.FOR_REQUESTS;
            case RESPONSE ->
                flow.start() == Action.PLACE ? Merchant.FOR_PAYMENT_RESPONSES : Merchant.FOR_REFUND_RESPONSES;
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
