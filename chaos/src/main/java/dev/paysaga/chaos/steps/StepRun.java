package dev.paysaga.chaos.steps;

import dev.paysaga.chaos.clients.ClientLoad;
import dev.paysaga.chaos.clients.Concurrently;
import dev.paysaga.chaos.clients.Flow;
import dev.paysaga.chaos.faults.NetworkFaults;
import dev.paysaga.chaos.verdict.StepTable;
import dev.paysaga.chaos.verdict.StepTable.Point;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.StackFailure;
import dev.paysaga.reconciliation.Difference;
import java.io.PrintStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Kills each service twice, with one order at each point of each of its steps. Points that were missed get one more attempt. */
public final class StepRun implements AutoCloseable {

    private static final int ATTEMPTS = 2;

    /** Those with the longest leases come first, so that the leases end during the other kills. */
    private static final List<String> TURNS = List.of("notification", "inventory", "order", "account");

    private final PaymentSystem system;
    private final NetworkFaults network;
    private final PrintStream out;
    private final Sessions sessions;
    private final Holds holds;
    private final Broker broker;
    private final List<Scout> scouts;
    private final List<Step> steps = new ArrayList<>();
    private final List<Trial> trials = new ArrayList<>();
    private final Set<Trial> timedOut = new HashSet<>();
    private boolean abandoned;

    /** Kills services with the supplier, which returns the time of their death, and returns when they work again. */
    public interface Restart {
        void around(List<String> victims, Supplier<Instant> kill);
    }

    public StepRun(PaymentSystem system, NetworkFaults network, PrintStream out) {
        List<String> replicas =
                network.replicas().stream().filter(system.alive()::contains).toList();
        if (!replicas.isEmpty()) {
            throw new StackFailure(
                    "chaos steps needs one replica of each service. Stop " + String.join(", ", replicas) + ".");
        }
        this.system = system;
        this.network = network;
        this.out = out;
        this.sessions = new Sessions(system.databases());
        this.holds = new Holds(sessions);
        this.broker = new Broker(system);
        this.scouts =
                Stream.of(Flow.values()).map(flow -> new Scout(flow, sessions)).toList();
    }

    /** Returns when all clients have finished. */
    public void run(ClientLoad clients, Restart restart) {
        holds.install();
        Concurrently.run(
                scouts.stream().<Runnable>map(scout -> () -> scout.run(clients)).toList());
        scouts.forEach(scout -> steps.addAll(scout.steps()));
        out.printf("Undisturbed orders have taken %d steps. Holding orders at each of them:%n", steps.size());
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Consumer<Trial> start = trial -> threads.execute(() ->
                    clients.follow(trial.step.flow(), trial.step.merchant().ordinal(), trial.number, trial));
            try {
                for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                    round(groups(steps), true, start, restart);
                    // In turn, because a producer that died too would send the events again, and hide a consumer's
                    // loss.
                    groups(steps).forEach(group -> round(List.of(group), false, start, restart));
                }
            } catch (RuntimeException brokenOff) {
                threads.shutdownNow();
                throw brokenOff;
            }
        }
    }

    /** Services can be paused together if none of them needs the events of another. */
    static List<List<String>> groups(List<Step> steps) {
        var groups = new ArrayList<List<String>>();
        for (String service : TURNS) {
            if (groups.isEmpty()
                    || groups.getLast().stream()
                            .anyMatch(other -> consumes(steps, service, other) || consumes(steps, other, service))) {
                groups.add(new ArrayList<>());
            }
            groups.getLast().add(service);
        }
        return groups;
    }

    private static boolean consumes(List<Step> steps, String consumer, String producer) {
        return steps.stream().anyMatch(step -> step.service().equals(consumer) && step.consumesFrom(producer));
    }

    /** A trial for each open point that this kind of kill reaches. A step without events has only its consumer's position to record. */
    private List<Trial> plan(List<String> victims, boolean cutOff) {
        int first = trials.size();
        for (Step step :
                steps.stream().filter(step -> victims.contains(step.service())).toList()) {
            Point whileCutOff = cell(step, Point.BEFORE_KAFKA).exists() ? Point.BEFORE_KAFKA : Point.BEFORE_RECORD;
            for (Point point : Point.values()) {
                if (cell(step, point).isMissed() && cutOff == (point == whileCutOff)) {
                    trials.add(new Trial(trials.size() + 1, step, point, holds));
                }
            }
        }
        return List.copyOf(trials.subList(first, trials.size()));
    }

    private void round(List<List<String>> groups, boolean cutOff, Consumer<Trial> start, Restart restart) {
        var kill = new Kill(system, network, holds, broker, groups);
        List<Trial> planned = plan(kill.victims(), cutOff);
        if (planned.isEmpty()) {
            return;
        }
        planned.forEach(start);
        Kill.await(planned, Trial::hasArrived);
        List<Trial> arrived = planned.stream().filter(Trial::hasArrived).toList();
        // The parallel steps end first. So a step that completes its order publishes that.
        Trail.awaitRest(
                sessions,
                arrived.stream().map(Trial::orderId).filter(id -> !id.isEmpty()).toList());
        holds.mark(arrived);
        restart.around(kill.victims(), () -> strike(kill, cutOff, arrived));
    }

    /** Excludes {@link #abandon}, which must not find a service paused. */
    private synchronized Instant strike(Kill kill, boolean cutOff, List<Trial> arrived) {
        if (abandoned) {
            throw new StackFailure("The run was interrupted.");
        }
        try {
            return cutOff ? kill.whileCutOff(arrived) : kill.whileConnected(arrived);
        } finally {
            trials.forEach(Trial::releaseClient);
            holds.releaseAll();
        }
    }

    /** Compares each order with the undisturbed one. Call it when no event is in flight, and before {@link #table}. */
    public List<Difference> audit() {
        var found = new ArrayList<Difference>();
        for (Scout scout : scouts) {
            Effects expected = scout.effects();
            trials.stream()
                    .filter(trial -> trial.step.flow() == scout.flow)
                    .forEach(trial -> found.addAll(audit(trial, expected)));
        }
        return found;
    }

    private List<Difference> audit(Trial trial, Effects expected) {
        if (trial.orderId().isEmpty()) {
            timedOut.add(trial);
            return List.of();
        }
        var found = new ArrayList<>(
                Trail.read(sessions, List.of(trial.orderId())).differences(event -> broker.has(List.of(event.id()))));
        Effects effects = Effects.read(sessions, trial.orderId());
        if (found.isEmpty() && (effects.timedOut() || !trial.hasStarted())) {
            timedOut.add(trial);
        } else {
            found.addAll(effects.differences(trial.orderId(), expected));
        }
        return found;
    }

    public StepTable table() {
        return new StepTable(steps.stream()
                .map(step -> new StepTable.Row(
                        step.flow().text(),
                        step.service(),
                        step.name(),
                        Stream.of(Point.values())
                                .map(point -> cell(step, point))
                                .toList()))
                .toList());
    }

    private StepTable.Cell cell(Step step, Point point) {
        List<Trial> ofStep =
                trials.stream().filter(trial -> trial.step.equals(step)).toList();
        boolean conclusive = ofStep.stream().filter(timedOut::contains).noneMatch(trial -> trial.sighting.isAt(point));
        return new StepTable.Cell(
                point,
                Sighting.exists(
                        point,
                        step.kind(),
                        ofStep.stream().map(trial -> trial.sighting).toList()),
                ofStep.stream()
                        .filter(trial -> trial.sighting.isAt(point) && conclusive)
                        .map(Trial::orderId)
                        .toList());
    }

    /** Releases all orders and removes the triggers. Another thread waits until the current kill is over. */
    public synchronized void abandon() {
        abandoned = true;
        holds.remove();
    }

    @Override
    public void close() {
        try (sessions;
                broker) {
            abandon();
        }
    }
}
