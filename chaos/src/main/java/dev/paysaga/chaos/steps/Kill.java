package dev.paysaga.chaos.steps;

import dev.paysaga.chaos.faults.NetworkFaults;
import dev.paysaga.chaos.verdict.StepTable.Point;
import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.PaymentSystem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Predicate;

/**
 * Takes orders that wait before their steps to their points, kills their services, and looks where the orders are. A wait that runs out
 * is no error: its order is then not seen at its point.
 *
 * @param groups the victims; within a group, none needs the events of another
 */
record Kill(PaymentSystem system, NetworkFaults network, Holds holds, Broker broker, List<List<String>> groups) {

    private static final Duration PATIENCE = Duration.ofSeconds(20);

    /** Three times the relay's interval, in which a faulty one would record events that Kafka lacks. */
    private static final Duration RELAY_TURNS = Duration.ofMillis(1_500);

    /** For the points before the commit and before the position is recorded. Returns the time of the kill. */
    Instant whileConnected(List<Trial> trials) {
        List<Trial> published = trials.stream()
                .filter(trial -> trial.target == Point.BEFORE_RECORD)
                .toList();
        try (var pins = new Sessions(system.databases())) {
            // The relay's position cannot pass an open transaction.
            victims().forEach(victim -> pins.execute(victim, "begin; select pg_current_xact_id()"));
            holds.cue(published);
            await(published, trial -> holds.isCommitted(trial) && broker.has(holds.events(trial)));
            gather(trials.stream()
                    .filter(trial -> trial.target == Point.BEFORE_COMMIT)
                    .toList());
            return kill(trials, () -> {});
        }
    }

    /** For the point before Kafka. The consumers cannot record their positions either. Returns the time of the kill. */
    Instant whileCutOff(List<Trial> trials) {
        gather(trials);
        List<String> links = victims().stream().map(victim -> victim + "→kafka").toList();
        links.forEach(network::cut);
        victims().forEach(holds::openGate);
        await(trials, holds::isCommitted);
        Await.holds(RELAY_TURNS, () -> trials.stream().allMatch(holds::isRecordedByRelay));
        return kill(trials, () -> {
            links.forEach(network::discard);
            links.forEach(network::mend);
        });
    }

    List<String> victims() {
        return groups.stream().flatMap(List::stream).toList();
    }

    /** account-service comes first, so that the other groups' events give its workers nothing to do. */
    private void gather(List<Trial> trials) {
        Await.holds(PATIENCE, () -> Databases.SERVICES.stream().allMatch(system::isHealthy));
        groups.reversed()
                .forEach(group -> gather(
                        group,
                        trials.stream()
                                .filter(trial -> group.contains(trial.step.service()))
                                .toList()));
    }

    /** Brings all steps to the gate. Consumers come last, because the other steps may need them. */
    private void gather(List<String> group, List<Trial> trials) {
        group.forEach(holds::closeGate);
        List<Trial> events =
                trials.stream().filter(trial -> trial.step.isConsumed()).toList();
        List<Trial> others =
                trials.stream().filter(trial -> !events.contains(trial)).toList();
        // Workers commit in groups. A held group must not contain an earlier transaction of another order.
        List<Trial> first = others.stream()
                .filter(trial -> trial.step.kind() == Step.Kind.RESPONSE)
                .limit(1)
                .toList();
        for (List<Trial> next : List.of(first, others)) {
            holds.cue(next);
            await(next, holds::isAtGate);
        }
        // A consumer has one transaction at a time, so all events must reach it in one fetch.
        group.forEach(system::pause);
        try {
            Await.sleep(PaymentSystem.OPEN_FETCH);
            holds.cue(events);
            await(events, trial -> broker.has(List.of(trial.input)));
        } finally {
            group.forEach(system::resume);
        }
        await(events, holds::isAtGate);
    }

    private Instant kill(List<Trial> trials, Runnable afterDeath) {
        List<Trial> waiting = trials.stream().filter(holds::isAtGate).toList();
        Instant at = Instant.now();
        List<String> killed = victims().stream().filter(system::kill).toList();
        victims().forEach(holds::abortAtGate);
        afterDeath.run();
        trials.stream()
                .filter(trial -> killed.contains(trial.step.service()))
                .forEach(trial -> trial.sighting = look(trial, waiting.contains(trial)));
        return at;
    }

    private Sighting look(Trial trial, boolean waited) {
        List<String> events = holds.events(trial);
        boolean recorded = events.isEmpty()
                ? trial.step.kind() != Step.Kind.EVENT || !broker.wouldRedeliver(trial.step.group(), trial.input)
                : holds.isRecordedByRelay(trial);
        return new Sighting(waited, holds.isCommitted(trial), events.size(), broker.count(events), recorded);
    }

    static void await(List<Trial> trials, Predicate<Trial> condition) {
        var left = new ArrayDeque<>(trials);
        Await.holds(PATIENCE, () -> {
            while (!left.isEmpty() && condition.test(left.getFirst())) {
                left.removeFirst();
            }
            return left.isEmpty();
        });
    }
}
