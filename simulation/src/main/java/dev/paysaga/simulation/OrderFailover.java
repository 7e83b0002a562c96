package dev.paysaga.simulation;

import static dev.paysaga.explorer.Command.Origin.OUTSIDE;
import static dev.paysaga.explorer.Command.Origin.SYSTEM;

import dev.paysaga.events.Topics;
import dev.paysaga.explorer.Choreography;
import dev.paysaga.explorer.Command;
import dev.paysaga.explorer.Invariant;
import dev.paysaga.explorer.Participant;
import dev.paysaga.explorer.Step;
import dev.paysaga.explorer.View;
import dev.paysaga.order.domain.Decision;
import dev.paysaga.order.domain.Order;
import dev.paysaga.order.domain.Reactions;
import dev.paysaga.simulation.AttemptsRole.Rows;
import dev.paysaga.simulation.Replication.CatchingUp;
import dev.paysaga.simulation.Replication.Complete;
import dev.paysaga.simulation.Replication.Consumed;
import dev.paysaga.simulation.Replication.Failed;
import dev.paysaga.simulation.Replication.Lagging;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/**
 * Order-service with one failover or restore of its database, while Kafka and the other services keep their state. It is for one order,
 * or for attempts with one reference, and follows the steps of the starter's recovery:
 *
 * <ol>
 *   <li>The database goes back to any earlier state, and {@link RecoveryRules} applies the events that were published since.
 *   <li>The events that were consumed since are consumed again, with the topics in any interleaving. An event that they cause again has
 *       its old id, so inboxes drop it.
 *   <li>Requests and time-outs continue.
 * </ol>
 */
final class OrderFailover extends ServiceRole {

    private static final List<String> OWN_TOPICS = List.of(Topics.ORDER_EVENTS, Topics.ORDER_COMPENSATIONS);

    /** @param shared the shared state of the service itself */
    private record State(Object shared, Replication replication) {}

    private final Participant service;
    private final RecoveryRules rules;

    private OrderFailover(Participant service, RecoveryRules rules) {
        super(OrderRole.NAME, Reactions.HANDLERS);
        this.service = service;
        this.rules = rules;
    }

    /** @param stalls whether committed events of either topic may be unpublished at the failover; for one order only */
    static Choreography of(Choreography real, RecoveryRules rules, boolean stalls) {
        var role = new OrderFailover(real.participants().getFirst(), rules);
        var participants = new ArrayList<>(real.participants());
        participants.set(0, role);
        Invariant complete = Invariant.always(
                "a recovery restores all that was published or consumed",
                world -> replication(world) instanceof Failed failed ? failed.reason() : null);
        return new Choreography(
                real.sagas(),
                participants,
                real.topicOf(),
                real.typeOf(),
                real.eventId(),
                Stream.concat(real.commands().stream().map(role::guarded), role.commands(stalls).stream())
                        .toList(),
                Stream.concat(real.invariants().stream(), Stream.of(complete)).toList(),
                real.settled().and(world -> replication(world) instanceof Complete),
                real.redeliveries(),
                real.parkings(),
                real.rewinds(),
                real.overlaps(),
                real.versions());
    }

    private static Replication replication(View world) {
        return world.<State>shared(OrderRole.NAME).replication();
    }

    private List<Command> commands(boolean stalls) {
        var commands = new ArrayList<Command>();
        commands.add(command("order's standby falls behind", OUTSIDE, OrderFailover::fallBehind));
        commands.add(command("order fails over", SYSTEM, (local, now) -> failOver(local, now, null)));
        for (String topic : OWN_TOPICS) {
            commands.add(command(
                    "order fails over and finds " + topic + " first",
                    SYSTEM,
                    (local, now) -> failOver(local, now, topic)));
            if (stalls) {
                commands.add(command(
                        "order's relay stops publishing to " + topic,
                        OUTSIDE,
                        (local, now) -> stall(local, now, topic)));
            }
        }
        for (String topic : new TreeSet<>(topics())) {
            commands.add(command("order catches up with " + topic, SYSTEM, (local, now) -> catchUp(local, now, topic)));
        }
        return commands;
    }

    private static Command command(
            String name, Command.Origin origin, BiFunction<Object, State, @Nullable Step> decision) {
        return PaymentWorld.command(
                name,
                OrderRole.NAME,
                Command.UNLIMITED,
                origin,
                (local, shared) -> decision.apply(local, (State) shared));
    }

    /** The service's own commands wait for the end of the recovery. */
    private Command guarded(Command real) {
        if (!real.participant().equals(OrderRole.NAME)) {
            return real;
        }
        return PaymentWorld.command(real.name(), OrderRole.NAME, real.times(), real.origin(), (local, shared) -> {
            var now = (State) shared;
            Step step = now.replication() instanceof CatchingUp
                    ? null
                    : real.decision().apply(local, now.shared());
            return step == null ? null : commit(step, now.replication());
        });
    }

    @Override
    public Step react(Object event, Object local, Object shared) {
        var now = (State) shared;
        if (now.replication() instanceof CatchingUp behind) {
            Consumed next = consumed(event, local, Set.of());
            return behind.first(next.queue()) == null
                    ? commit(service.react(event, local, now.shared()), new CatchingUp(behind.backlog(), null))
                    : Step.of(local, new State(now.shared(), behind.followedBy(next)));
        }
        Step step = service.react(event, local, now.shared());
        if (!(now.replication() instanceof Lagging lagging)) {
            return commit(step, now.replication());
        }
        Set<String> caused = positions(step)
                .filter(i -> lagging.publishes(step.events().get(i)))
                .mapToObj(i -> idOf(step, i))
                .collect(Collectors.toUnmodifiableSet());
        return commit(step, lagging.consuming(consumed(event, local, caused)));
    }

    private static Step commit(Step step, Replication replication) {
        if (!(replication instanceof Lagging lagging)) {
            return new Step(step.local(), new State(step.shared(), replication), step.events());
        }
        List<?> published = step.events().stream().filter(lagging::publishes).toList();
        return new Step(step.local(), new State(step.shared(), lagging.publishing(published)), published);
    }

    /** Events in the standby's own outbox would only be published later, so it has none. */
    private static @Nullable Step fallBehind(Object local, State now) {
        var lagging = new Lagging(orders(local, now.shared()), List.of(), List.of(), Set.of());
        return now.replication() == Complete.IN_SYNC && isRelayed(now.shared())
                ? Step.of(local, new State(now.shared(), lagging))
                : null;
    }

    /** Only after OrderPlaced: without it, the order cannot be restored. */
    private static @Nullable Step stall(Object local, State now, String topic) {
        return now.replication() instanceof Lagging lagging
                        && !lagging.stalled().contains(topic)
                        && OrderRole.order(local).isPresent()
                ? Step.of(local, new State(now.shared(), lagging.stalling(topic)))
                : null;
    }

    /** @param first the topic whose events the recovery gets first; null for the order in which they were published */
    private @Nullable Step failOver(Object local, State now, @Nullable String first) {
        if (!(now.replication() instanceof Lagging lagging)) {
            return null;
        }
        List<SpecificRecord> published = lagging.published().stream()
                .sorted(Comparator.comparing(
                        event -> !CATALOG.topicOf(event.getClass()).equals(first)))
                .toList();
        RecoveryRules.Result restored = rules.restore(lagging.standby(), published);
        Step step = store(restored.orders(), local, now.shared());
        if (!restored.contradictions().isEmpty()) {
            String type = restored.contradictions().getFirst().getSchema().getName();
            return commit(step, new Failed(type + " does not fit the order"));
        }
        List<Consumed> backlog = lagging.consumed().stream()
                .filter(consumed -> rules.rereads(consumed.event()))
                .toList();
        boolean allPublished = lagging.stalled().isEmpty() && isRelayed(now.shared());
        return progress(step, new CatchingUp(backlog, allPublished ? orders(local, now.shared()) : null));
    }

    private @Nullable Step catchUp(Object local, State now, String topic) {
        if (!(now.replication() instanceof CatchingUp behind)
                || !(OrderRole.order(local).orElse(null) instanceof Order order)
                || !(behind.first(Consumed.queue(order.orderId(), topic)) instanceof Consumed next)) {
            return null;
        }
        Step step = service.react(next.event(), local, now.shared());
        List<?> unseen = positions(step)
                .filter(i -> !next.caused().contains(idOf(step, i)))
                .mapToObj(step.events()::get)
                .toList();
        return progress(new Step(step.local(), step.shared(), unseen), behind.without(next));
    }

    /** Ends the recovery when no event is left. */
    private static Step progress(Step step, CatchingUp behind) {
        if (!behind.backlog().isEmpty()) {
            return commit(step, behind);
        }
        String difference = behind.expected() instanceof List<Order> expected
                ? RecoveryRules.difference(expected, orders(step.local(), step.shared()))
                : null;
        return commit(step, difference == null ? Complete.RECOVERED : new Failed(difference));
    }

    private static Consumed consumed(Object event, Object local, Set<String> caused) {
        return new Consumed(OrderRole.order(local).orElseThrow().orderId(), event, caused);
    }

    private static IntStream positions(Step step) {
        return IntStream.range(0, step.events().size());
    }

    private static String idOf(Step step, int position) {
        return step.events().get(position).getClass().getSimpleName() + "/" + position;
    }

    // ---- the database is the local state of OrderRole, and the shared state of AttemptsRole ----

    private static List<Order> orders(Object local, Object shared) {
        return shared instanceof Rows rows
                ? rows.orders()
                : OrderRole.order(local).stream().toList();
    }

    private static boolean isRelayed(Object shared) {
        return !(shared instanceof Rows rows) || rows.isRelayed();
    }

    private static Step store(List<Decision> orders, Object local, Object shared) {
        if (shared instanceof Rows) {
            return Step.of(local, Rows.of(orders));
        }
        return orders.isEmpty() ? Step.of(local, shared) : OrderRole.step(orders.getFirst());
    }

    @Override
    public Object start(int saga) {
        return service.start(saga);
    }

    @Override
    public Object shared() {
        return new State(service.shared(), Complete.IN_SYNC);
    }

    @Override
    public String label(Object local) {
        return service.label(local);
    }

    @Override
    public String label(Object local, Object event) {
        return service.label(local, event);
    }
}
