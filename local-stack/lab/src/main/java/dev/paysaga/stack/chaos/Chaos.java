package dev.paysaga.stack.chaos;

import dev.paysaga.reconciliation.Difference;
import dev.paysaga.reconciliation.Report;
import dev.paysaga.stack.chaos.clients.CardClients;
import dev.paysaga.stack.chaos.clients.ClientLoad;
import dev.paysaga.stack.chaos.clients.ClientTask;
import dev.paysaga.stack.chaos.clients.MerchantServers;
import dev.paysaga.stack.chaos.clients.MerchantServers.Arrival;
import dev.paysaga.stack.chaos.clients.OrderRequestPublisher;
import dev.paysaga.stack.chaos.clients.Promises;
import dev.paysaga.stack.chaos.clients.UnknownRefunds;
import dev.paysaga.stack.chaos.faults.Fault;
import dev.paysaga.stack.chaos.faults.FaultInjector;
import dev.paysaga.stack.chaos.faults.FaultSchedule;
import dev.paysaga.stack.chaos.faults.NetworkFaults;
import dev.paysaga.stack.chaos.faults.ProcessSupervisor;
import dev.paysaga.stack.chaos.faults.RunLog;
import dev.paysaga.stack.chaos.faults.ScheduledFault;
import dev.paysaga.stack.chaos.faults.StandbyFaults;
import dev.paysaga.stack.chaos.verdict.CardVerdict;
import dev.paysaga.stack.chaos.verdict.ChaosResult;
import dev.paysaga.stack.chaos.verdict.FailoverVerdict;
import dev.paysaga.stack.chaos.verdict.PromiseAudit;
import dev.paysaga.stack.chaos.verdict.WebhookAudit;
import dev.paysaga.stack.client.LedgerClient;
import dev.paysaga.stack.client.Services;
import dev.paysaga.stack.processes.Await;
import dev.paysaga.stack.processes.InFlight;
import dev.paysaga.stack.processes.Layout;
import dev.paysaga.stack.processes.PaymentSystem;
import dev.paysaga.stack.processes.Sql;
import dev.paysaga.stack.processes.StackFailure;
import dev.paysaga.stack.reconcile.Reconciliation;
import dev.paysaga.stack.restart.GracefulRestart;
import java.io.PrintStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs load and faults on a running system, waits until no event is in flight, and checks the result. */
public final class Chaos {

    /** Longer than the longest deadline of an order, which is five minutes. */
    private static final Duration SETTLING = Duration.ofMinutes(10);

    private static final List<ClientTask> STORM =
            List.of(ClientTask.CANCEL, ClientTask.REFUND_TO_CLOSED_ACCOUNT, ClientTask.BUY);

    /** Slow enough that a thousand orders take as long as ten starts of a service. */
    private static final int STORM_RATE = 7;

    private static final int FIRST_CLIENTS_SECONDS = 180;

    private static final Duration RESTART_TIMEOUT = Duration.ofMinutes(2);

    private static final Duration TIME_BETWEEN_KILLS = Duration.ofSeconds(3);

    private static final Duration REMIND_EVERY = Duration.ofSeconds(20);

    private final PaymentSystem system;
    private final PrintStream out;
    private final Services services;
    private final RunLog log = new RunLog();
    private final Map<Fault, List<Duration>> recoveries = new ConcurrentHashMap<>();
    private final AtomicInteger notInjected = new AtomicInteger();
    private final AtomicBoolean abandoned = new AtomicBoolean();
    private final List<Difference> failedFailovers = new CopyOnWriteArrayList<>();
    private final @Nullable StandbyFaults standbys;

    /** @param out receives a line for each fault */
    public Chaos(PaymentSystem system, PrintStream out) {
        this(system, Map.of(), out);
    }

    /**
     * With clients that use all replicas in turn.
     *
     * @param replicas number of replicas by service; 1 for services that are not listed
     * @param out receives a line for each fault
     */
    public Chaos(PaymentSystem system, Map<String, Integer> replicas, PrintStream out) {
        this(system, replicas, null, out);
    }

    /** @param standbys adds lag and failover to the faults; null for neither */
    public Chaos(
            PaymentSystem system, Map<String, Integer> replicas, @Nullable StandbyFaults standbys, PrintStream out) {
        this.standbys = standbys;
        this.system = system;
        this.out = out;
        this.services = new Services(system, replicas);
    }

    /**
     * Runs all kinds of faults with all kinds of clients.
     *
     * @param network the faults of connections and clocks
     * @param length of the load and the faults
     * @param rate clients a second
     * @param interval between two faults
     * @param providerFaults the share of the provider's requests and callbacks that get a fault
     * @throws StackFailure if the system cannot be checked afterwards
     */
    public ChaosResult run(
            NetworkFaults network, long seed, Duration length, int rate, Duration interval, double providerFaults) {
        List<ScheduledFault> schedule =
                FaultSchedule.of(seed, length, interval, FaultInjector.targets(system, network, standbys != null));
        String setting = "%.3g minutes at %d clients/s, a fault every %d s, %.0f%% provider faults"
                .formatted(length.toSeconds() / 60.0, rate, interval.toSeconds(), 100 * providerFaults);
        if (standbys != null) {
            setting += standbys.losesCommits() ? ", asynchronous standbys" : ", synchronous standbys";
        }
        out.printf("%s, seed %d: %d faults%n", setting, seed, schedule.size());
        network.limits().forEach(out::println);
        var counts = new LinkedHashMap<String, Long>();
        ClientLoad.TaskChoice tasks =
                (number, random) -> standbys == null ? ClientTask.draw(random) : ClientTask.drawForFailovers(random);
        var cards = new CardClients(system, services, providerFaults);
        return check(seed, setting, tasks, cards, counts, (clients, supervisor) -> {
            // Its own connections, so that it does not wait for those of the clients.
            var recovery = new RecoveryProbe(new Services(system), "probe-" + newRunName());
            recovery.prepare();
            inject(
                    schedule,
                    new FaultInjector(system, supervisor, network, standbys),
                    recovery,
                    () -> clients.run(rate, length));
            counts.put("faults", (long) schedule.size() - notInjected.get());
            counts.put("faults that could not be done", (long) notInjected.get());
            if (standbys != null) {
                counts.putAll(standbys.counts());
                counts.put(
                        "failed attempts that clients retried",
                        services.repeats().reasons().values().stream()
                                .mapToLong(Long::longValue)
                                .sum());
            }
        });
    }

    /**
     * Many compensations while services are killed repeatedly: a third of the orders is canceled at a random time, a third is refunded to a
     * closed account, the others are paid.
     *
     * @param kills number of kills of each service
     * @param victims the services to kill
     * @throws StackFailure if the system cannot be checked afterwards
     */
    public ChaosResult storm(int orders, int kills, List<String> victims) {
        String setting = "%d orders, %s killed %d times each".formatted(orders, String.join(" and ", victims), kills);
        out.println(setting);
        var counts = new LinkedHashMap<String, Long>();
        ClientLoad.TaskChoice tasks = (number, random) -> STORM.get((int) (number % STORM.size()));
        return check(
                ThreadLocalRandom.current().nextLong(1_000_000),
                setting,
                tasks,
                null,
                counts,
                (clients, supervisor) -> {
                    var killed = new AtomicLong();
                    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                        threads.submit(() -> clients.run(STORM_RATE, Duration.ofSeconds(orders / STORM_RATE + 1)));
                        victims.forEach(victim -> threads.submit(() -> {
                            for (int kill = 0; kill < kills; kill++) {
                                supervisor.holdDown(victim);
                                system.kill(victim);
                                log.add(victim + " killed");
                                killed.incrementAndGet();
                                supervisor.release(victim);
                                Await.holds(RESTART_TIMEOUT, () -> system.isReady(victim));
                                // Time for some work between two kills, so that clients get their answers in the end.
                                LockSupport.parkNanos(TIME_BETWEEN_KILLS.toNanos());
                            }
                        }));
                    }
                    counts.put("kills", killed.get());
                });
    }

    /**
     * Disturbs one process after the other under load. Clients place only wallet orders that every release accepts.
     *
     * @param rate clients a second
     * @param fault the fault for the report, such as {@code killed}
     * @param victims the processes, in their order
     * @param step causes the fault, and returns when the process has started again
     * @throws StackFailure if the system cannot be checked afterwards
     */
    public ChaosResult inTurn(int rate, String fault, List<String> victims, Consumer<String> step) {
        return inGroups(rate, fault, victims.stream().map(List::of).toList(), group -> group.forEach(step));
    }

    /** As {@link #inTurn}, but every third client pays by card. The provider has no faults. */
    public ChaosResult inTurnWithCards(int rate, String fault, List<String> victims, Consumer<String> step) {
        var cards = new CardClients(system, services, 0);
        return inGroups(rate, fault, victims.stream().map(List::of).toList(), cards, group -> group.forEach(step));
    }

    /** As {@link #inTurn}, with several processes in each step. */
    public ChaosResult inGroups(int rate, String fault, List<List<String>> groups, Consumer<List<String>> step) {
        return inGroups(rate, fault, groups, null, step);
    }

    private ChaosResult inGroups(
            int rate,
            String fault,
            List<List<String>> groups,
            @Nullable CardClients cards,
            Consumer<List<String>> step) {
        List<String> victims =
                groups.stream().map(group -> String.join(" + ", group)).toList();
        String setting = "%s %s in turn, %d clients/s".formatted(String.join(", ", victims), fault, rate);
        out.println(setting);
        long seed = ThreadLocalRandom.current().nextLong(1_000_000);
        return check(
                seed,
                setting,
                (number, random) -> ClientTask.draw(random),
                cards,
                new LinkedHashMap<>(),
                (clients, supervisor) -> {
                    var over = new AtomicBoolean();
                    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
                        threads.submit(() -> clients.run(rate, number -> !over.get()));
                        try {
                            Await.until(
                                    "clients are served", FIRST_CLIENTS_SECONDS, () -> clients.served() > 5L * rate);
                            for (List<String> group : groups) {
                                group.forEach(supervisor::holdDown);
                                step.accept(group);
                                group.forEach(supervisor::release);
                                group.forEach(victim -> log.add(victim + " was " + fault));
                            }
                        } finally {
                            over.set(true);
                        }
                    }
                });
    }

    /**
     * Restarts all these replicas gracefully under load, one after the other.
     *
     * @param rate clients a second
     * @param replicas in the order in which they are restarted, such as {@code order} and {@code order#2}
     * @throws StackFailure if a replica does not start again, or the system cannot be checked afterwards
     */
    public Rollout rollout(int rate, List<String> replicas) {
        var restarts = new ArrayList<GracefulRestart>();
        ChaosResult result = inTurn(rate, "restarted", replicas, replica -> {
            var restart = GracefulRestart.of(system, replica);
            out.println("  " + restart);
            restarts.add(restart);
        });
        return new Rollout(
                result,
                restarts,
                services.repeats().reasons(),
                services.repeats().longest());
    }

    /** Starts no more processes, because the run was interrupted. */
    public void abandon() {
        abandoned.set(true);
    }

    private interface Disturbance {
        void run(ClientLoad clients, ProcessSupervisor supervisor);
    }

    private ChaosResult check(
            long seed,
            String setting,
            ClientLoad.TaskChoice tasks,
            @Nullable CardClients cards,
            Map<String, Long> counts,
            Disturbance disturbance) {
        ChaosResult result;
        try (var waiting = new WaitNotice(out, REMIND_EVERY)) {
            result = disturbAndAudit(seed, setting, tasks, cards, counts, disturbance, waiting);
        }
        new ChaosReport(system, log, out).print(result);
        return result;
    }

    private ChaosResult disturbAndAudit(
            long seed,
            String setting,
            ClientLoad.TaskChoice tasks,
            @Nullable CardClients cards,
            Map<String, Long> counts,
            Disturbance disturbance,
            WaitNotice waiting) {
        String run = "chaos-" + newRunName();
        var promises = new Promises();
        List<String> processes = system.states().stream()
                .filter(PaymentSystem.State::isReady)
                .map(PaymentSystem.State::name)
                .toList();
        FailoverVerdict failovers = standbys == null ? null : new FailoverVerdict(system, standbys);
        CardVerdict cardVerdict =
                cards == null ? null : new CardVerdict(system.databases(), cards, new UnknownRefunds(system, run), run);
        InFlight.Pending pending;
        List<Difference> broken;
        try (var requests = new OrderRequestPublisher(system, promises);
                var supervisor = new ProcessSupervisor(system, log, processes, abandoned::get);
                var servers = new MerchantServers(new Services(system))) {
            var clients = new ClientLoad(seed, tasks, run, services, requests, promises, cards);
            clients.prepare();
            if (system.reachesLoopback()) {
                servers.open(clients.merchants());
            } else {
                out.println("The services cannot reach this machine: no webhooks.");
            }
            disturbance.run(clients, supervisor);
            counts.put("clients", clients.started());
            counts.put("clients without an answer", clients.unserved());
            counts.put("processes that gave up and were started again", (long) supervisor.endedByThemselves());
            out.println("All clients have finished.");
            if (failovers != null) {
                waiting.until("all services have recovered");
                failovers.awaitRecovery();
            }
            if (cardVerdict != null) {
                waiting.until("all card payments have settled", cardVerdict::unsettled);
                cardVerdict.awaitSettled();
            }
            waiting.until(
                    "no event is in flight", () -> system.inFlight().pending().toString());
            pending = system.inFlight().awaitDrained(SETTLING);
            waiting.until("all webhooks have arrived");
            servers.await(SETTLING);
            waiting.until("the responses are compared with the databases");
            broken = broken(run, promises, pending.none(), servers.arrivals(), failovers);
            counts.put("webhooks", (long) servers.arrivals().size());
            if (cardVerdict != null) {
                broken.addAll(cardVerdict.differences(counts));
                waiting.until("the provider's statements are imported and matched");
                broken.addAll(cardVerdict.settlement(LedgerClient.of(system), counts));
            }
        } catch (SQLException e) {
            throw unreadable(e);
        }
        waiting.until("the books are reconciled");
        Report books = Reconciliation.of(system);
        counts.put("promises given", (long) promises.given().size());
        count(run, counts);
        var result = new ChaosResult(
                seed, setting, pending.none() ? "" : pending.toString(), books, broken, Map.copyOf(recoveries), counts);
        try {
            return failovers == null
                    ? result
                    : failovers.complete(
                            result, left -> waiting.until("the console has a work order for each difference", left));
        } catch (SQLException e) {
            throw unreadable(e);
        }
    }

    private static String newRunName() {
        return Long.toString(System.currentTimeMillis(), 36);
    }

    /** Each fault has its own thread, so that the schedule does not wait for its end. */
    private void inject(List<ScheduledFault> schedule, FaultInjector faults, RecoveryProbe recovery, Runnable load) {
        long start = System.nanoTime();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            threads.submit(load);
            for (ScheduledFault injection : schedule) {
                long due = start + injection.at().toNanos();
                for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
                    LockSupport.parkNanos(left);
                }
                threads.submit(() -> inject(injection, faults, recovery));
            }
        }
    }

    private void inject(ScheduledFault injection, FaultInjector faults, RecoveryProbe recovery) {
        log.add(injection.toString());
        try {
            faults.inject(injection);
        } catch (RuntimeException failed) {
            notInjected.incrementAndGet();
            if (injection.fault() == Fault.FAILOVER) {
                failedFailovers.add(new Difference("failover-failed", injection.target(), failed.toString()));
            }
            log.add("%s: could not be done: %s".formatted(injection, failed));
            out.printf(
                    "  %5.1f s  %-50s could not be done: %s%n", injection.at().toMillis() / 1e3, injection, failed);
            return;
        }
        Duration recovered = recovery.measure();
        recoveries
                .computeIfAbsent(injection.fault(), fault -> new CopyOnWriteArrayList<>())
                .add(recovered);
        String outcome = RecoveryProbe.describe(recovered);
        log.add("%s: %s".formatted(injection, outcome));
        out.printf("  %5.1f s  %-50s %s%n", injection.at().toMillis() / 1e3, injection, outcome);
    }

    private List<Difference> broken(
            String run, Promises promises, boolean atRest, List<Arrival> webhooks, @Nullable FailoverVerdict failovers)
            throws SQLException {
        var broken = new ArrayList<>(failedFailovers);
        broken.addAll(
                failovers == null
                        ? PromiseAudit.of(system.databases(), run, promises, atRest)
                        : failovers.broken(run, promises, atRest));
        broken.addAll(WebhookAudit.of(system.databases(), run, webhooks));
        return broken;
    }

    private void count(String run, Map<String, Long> counts) {
        try (Connection order = system.databases().connect("order");
                Connection account = system.databases().connect("account")) {
            String ofThisRun = " from orders where merchant_id like '" + run + "%'";
            counts.put("orders", Sql.number(order, "select count(*)" + ofThisRun));
            counts.put("  paid", Sql.number(order, "select count(*)" + ofThisRun + " and state in (40, 60, 61, 62)"));
            counts.put(
                    "  canceled and compensated", Sql.number(order, "select count(*)" + ofThisRun + " and state = 51"));
            counts.put(
                    "refunds",
                    Sql.number(
                            order,
                            "select count(*) from refunds where order_id in (select order_id" + ofThisRun + ")"));
            counts.put(
                    "  in suspense, with a work order",
                    Sql.number(
                            account,
                            "select count(*) from work_orders where refund_no is not null and merchant_id like '" + run
                                    + "%'"));
        } catch (SQLException e) {
            throw unreadable(e);
        }
    }

    private static StackFailure unreadable(SQLException e) {
        return new StackFailure(
                "Cannot read the databases: " + e.getMessage() + ". See " + Layout.command("status"), e);
    }
}
