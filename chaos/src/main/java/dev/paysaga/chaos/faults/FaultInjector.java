package dev.paysaga.chaos.faults;

import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.PaymentSystem;
import java.sql.SQLException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Causes the faults of a schedule, and ends them. */
public final class FaultInjector {

    /** Ends all sessions except its own, including the walsender of the relay. */
    private static final String CUT =
            "select pg_terminate_backend(pid) from pg_stat_activity where pid <> pg_backend_pid() and backend_type in ('client backend', 'walsender')";

    /** Each step of an order uses the connection several times, so that its total delay is a multiple of this. */
    private static final int LONGEST_DELAY_MILLIS = 250;

    /** Longer than any lease, deadline and accepted clock skew of tokens. */
    private static final Duration CLOCK_JUMP = Duration.ofMinutes(5);

    private static final Duration CLEANING = Duration.ofMinutes(2);

    /** Another fault can keep a target or the broker down for this long, including its start on a busy machine. */
    private static final Duration RETRYING = Duration.ofMinutes(2);

    private static final Duration BETWEEN_ATTEMPTS = Duration.ofSeconds(2);

    private final PaymentSystem system;
    private final ProcessSupervisor supervisor;
    private final NetworkFaults network;
    private final TopicFaults records;
    private final PermanentFaults permanent;
    private final @Nullable StandbyFaults standbys;
    private final Map<String, Lock> locks = new ConcurrentHashMap<>();
    private final CountDownLatch abandoned = new CountDownLatch(1);

    /** Each current fault holds one permit. */
    private final Semaphore current = new Semaphore(Integer.MAX_VALUE);

    /**
     * @param standbys null for a run without lag and failover
     * @param gaps receives the periods in which order requests were deleted
     */
    public FaultInjector(
            PaymentSystem system,
            ProcessSupervisor supervisor,
            NetworkFaults network,
            @Nullable StandbyFaults standbys,
            RequestGaps gaps) {
        this.standbys = standbys;
        this.system = system;
        this.supervisor = supervisor;
        this.network = network;
        this.records = new TopicFaults(system.bootstrapServers());
        this.permanent = new PermanentFaults(system, supervisor, gaps);
    }

    /** The possible targets of these kinds of faults in this system. */
    public static Map<Fault, List<String>> targets(
            Set<Fault> kinds, PaymentSystem system, NetworkFaults network, boolean standbys) {
        List<String> processes = system.states().stream()
                .map(PaymentSystem.State::name)
                .filter(name -> !name.endsWith(Databases.STANDBY) && !name.equals("shop"))
                .toList();
        return targets(kinds, processes, network, standbys);
    }

    static Map<Fault, List<String>> targets(
            Set<Fault> kinds, List<String> processes, NetworkFaults network, boolean standbys) {
        List<String> services = Databases.SERVICES;
        List<String> databases =
                services.stream().map(service -> service + "-db").toList();
        var targets = new EnumMap<Fault, List<String>>(Fault.class);
        for (Fault fault : kinds) {
            targets.put(
                    fault,
                    switch (fault) {
                        case PAUSE -> processes;
                        // The sandbox would forget requests that it executes late.
                        case KILL, RESTART ->
                            processes.stream()
                                    .filter(name -> !name.equals("sandbox"))
                                    .toList();
                        case CUT_CONNECTIONS, FULL_DISK -> databases;
                        case DELAY -> network.slowLinks();
                        case PARTITION -> network.links();
                        case REPLAY, RECORDS_EXPIRED, TOPIC_RECREATED ->
                            TargetTopic.ALL.stream().map(TargetTopic::name).toList();
                        // The clients' producer would not notice new partitions for five minutes.
                        case PARTITIONS_ADDED ->
                            TargetTopic.ALL.stream()
                                    .filter(topic -> topic.producer() != null)
                                    .map(TargetTopic::name)
                                    .toList();
                        case REGISTRY_EMPTIED -> List.of("registry");
                        case KAFKA_EMPTIED -> List.of("kafka");
                        case REWIND -> services;
                        case REPLICA -> network.replicas();
                        case CLOCK -> network.hasClocks() ? services : List.of();
                        case LAG, FAILOVER ->
                            standbys
                                    ? Databases.ALL.stream()
                                            .map(Databases::primary)
                                            .toList()
                                    : List.of();
                    });
        }
        return targets;
    }

    /**
     * Causes a fault and ends it. Returns when it has ended.
     *
     * @throws RuntimeException if the fault could not be injected
     */
    public void inject(ScheduledFault injection) {
        // A fault can take longer than the schedule allows for. A failover must not be killed while it moves files.
        List<Lock> held = ScheduledFault.occupied(injection.fault(), injection.target()).stream()
                .map(name -> locks.computeIfAbsent(name, any -> new ReentrantLock(true)))
                .toList();
        current.acquireUninterruptibly();
        held.forEach(Lock::lock);
        try {
            // A failover that fails is a finding, which another attempt would hide.
            retry(injection.fault() == Fault.FAILOVER ? Duration.ZERO : RETRYING, () -> cause(injection));
        } finally {
            held.forEach(Lock::unlock);
            current.release();
        }
    }

    /** Ends the current faults early, and refuses further ones. Returns when all have ended. */
    public void abandon() {
        abandoned.countDown();
        current.acquireUninterruptibly(Integer.MAX_VALUE);
        current.release(Integer.MAX_VALUE);
    }

    private void retry(Duration atMost, Runnable attempt) {
        long deadline = System.nanoTime() + atMost.toNanos();
        while (abandoned.getCount() > 0) {
            try {
                attempt.run();
                return;
            } catch (RuntimeException failed) {
                if (System.nanoTime() - deadline >= 0) {
                    throw failed;
                }
                waitUnlessAbandoned(BETWEEN_ATTEMPTS);
            }
        }
        throw new IllegalStateException("the run was interrupted");
    }

    private void cause(ScheduledFault injection) {
        String target = injection.target();
        switch (injection.fault()) {
            case KILL -> {
                supervisor.holdDown(target);
                try {
                    requireRunning(system.kill(target));
                    waitUnlessAbandoned(injection.lasting());
                } finally {
                    supervisor.release(target);
                }
            }
            case PAUSE -> {
                requireRunning(system.pause(target));
                waitUnlessAbandoned(injection.lasting());
                system.resume(target);
            }
            case RESTART -> restart(target, Duration.ZERO);
            case CUT_CONNECTIONS -> cut(serviceOf(target));
            case DELAY -> {
                network.slow(target, Duration.ofMillis(LONGEST_DELAY_MILLIS));
                waitUnlessAbandoned(injection.lasting());
                network.slow(target, Duration.ZERO);
            }
            case PARTITION -> {
                network.cut(target);
                waitUnlessAbandoned(injection.lasting());
                network.mend(target);
            }
            case FULL_DISK -> fill(serviceOf(target), injection.lasting());
            case REPLAY -> {
                if (records.publishAgain(target) == 0) {
                    throw new IllegalStateException("nothing was published");
                }
            }
            case LAG -> Objects.requireNonNull(standbys).lag(serviceOf(target), injection.lasting());
            case FAILOVER ->
                Objects.requireNonNull(standbys).failOver(serviceOf(target), injection.lasting(), supervisor);
            case REWIND -> rewind(target);
            case REPLICA -> changeNumber(target, injection.lasting());
            case CLOCK -> {
                boolean ahead = injection.lasting().toMillis() % 2 == 0;
                restart(target, ahead ? CLOCK_JUMP : CLOCK_JUMP.negated());
                waitUnlessAbandoned(injection.lasting());
                restart(target, Duration.ZERO);
            }
            case RECORDS_EXPIRED ->
                permanent.deleteUnread(TargetTopic.named(target), injection.lasting(), TopicAdmin::deleteRecords);
            case TOPIC_RECREATED ->
                permanent.deleteUnread(TargetTopic.named(target), injection.lasting(), TopicAdmin::recreate);
            case PARTITIONS_ADDED -> permanent.addPartitions(TargetTopic.named(target));
            case REGISTRY_EMPTIED -> permanent.empty(target);
            case KAFKA_EMPTIED -> permanent.emptyKafka();
        }
    }

    /** Adds a replica for a while, or removes one. */
    private void changeNumber(String replica, Duration lasting) {
        boolean exists = supervisor.expects(replica);
        if (!exists) {
            supervisor.add(replica);
            waitUnlessAbandoned(lasting);
        }
        supervisor.remove(replica);
        boolean killed = system.kill(replica);
        system.stop(replica);
        if (exists) {
            waitUnlessAbandoned(lasting);
            supervisor.add(replica);
        }
        requireRunning(killed);
    }

    private void restart(String process, Duration clock) {
        supervisor.holdDown(process);
        try {
            boolean stopped = system.stop(process).isPresent();
            network.moveClock(process, clock);
            requireRunning(stopped);
        } finally {
            supervisor.release(process);
        }
    }

    static void requireRunning(boolean running) {
        if (!running) {
            throw new IllegalStateException("it was not running");
        }
    }

    private static String serviceOf(String database) {
        return database.substring(0, database.length() - "-db".length());
    }

    private void cut(String service) {
        try {
            system.databases().execute(service, CUT);
        } catch (SQLException e) {
            throw new IllegalStateException("the connections could not be ended: " + e.getMessage(), e);
        }
    }

    private void fill(String service, Duration lasting) {
        try {
            FullDisk.fill(system.databases(), service);
            waitUnlessAbandoned(lasting);
        } catch (SQLException e) {
            throw new IllegalStateException("the disk could not be filled: " + e.getMessage(), e);
        } finally {
            clean(service);
        }
    }

    /** Ends the fault. Tries again while the database is down because of another fault, which would otherwise leave its disk full. */
    private void clean(String service) {
        boolean clean = Await.holds(CLEANING, () -> {
            try {
                FullDisk.clean(system.databases(), service);
                return true;
            } catch (SQLException unavailable) {
                return false;
            }
        });
        if (!clean) {
            throw new IllegalStateException("cannot end the fault in " + service + "-db");
        }
    }

    private void rewind(String service) {
        String second = service + "#2";
        boolean two = supervisor.expects(second);
        supervisor.holdDown(service);
        supervisor.holdDown(second);
        try {
            system.stop(service);
            if (two) {
                system.stop(second);
            }
            records.rewind(service, new Random(service.hashCode()));
        } catch (ExecutionException | TimeoutException unavailable) {
            throw new IllegalStateException("the broker did not take it: " + unavailable.getMessage(), unavailable);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            supervisor.release(service);
            if (supervisor.expects(second)) {
                supervisor.release(second);
            }
        }
    }

    private void waitUnlessAbandoned(Duration time) {
        try {
            abandoned.await(time.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
