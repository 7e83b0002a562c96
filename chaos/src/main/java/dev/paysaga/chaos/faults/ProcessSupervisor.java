package dev.paysaga.chaos.faults;

import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.StackFailure;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Restarts processes that have ended, like the restart policy of a container. A service that cannot start because its database is down is
 * started again until it succeeds.
 */
public final class ProcessSupervisor implements AutoCloseable {

    private static final long INTERVAL = TimeUnit.MILLISECONDS.toNanos(500);

    private final PaymentSystem system;
    private final RunLog log;
    private final BooleanSupplier abandoned;
    private final Set<String> expected = ConcurrentHashMap.newKeySet();
    private final Set<String> heldDown = ConcurrentHashMap.newKeySet();
    private final AtomicInteger endedByThemselves = new AtomicInteger();
    private final Thread thread;
    private volatile boolean closed;

    /** @param abandoned whether the run was interrupted, so that no process may be started */
    public ProcessSupervisor(PaymentSystem system, RunLog log, List<String> processes, BooleanSupplier abandoned) {
        this.system = system;
        this.log = log;
        this.abandoned = abandoned;
        expected.addAll(processes);
        thread = Thread.ofPlatform().name("supervisor").daemon().start(this::watch);
    }

    /** Does not restart this process until it is {@link #release released}. */
    public void holdDown(String process) {
        heldDown.add(process);
    }

    /** Starts the process if it is down, and restarts it from now on. */
    public void release(String process) {
        start(process);
        heldDown.remove(process);
    }

    /** Starts an additional process, and restarts it from now on. */
    public void add(String process) {
        start(process);
        expected.add(process);
    }

    /** Does not restart this process any more. */
    void remove(String process) {
        expected.remove(process);
    }

    /** Whether the process should run, apart from faults. */
    boolean expects(String process) {
        return expected.contains(process);
    }

    /** How often a process has ended by itself, as services do that cannot start. */
    public int endedByThemselves() {
        return endedByThemselves.get();
    }

    private void watch() {
        while (!closed) {
            restartMissing();
            LockSupport.parkNanos(INTERVAL);
        }
    }

    private void restartMissing() {
        // Processes that were held down before this check can be missing because of a fault.
        Set<String> heldBefore = Set.copyOf(heldDown);
        Set<String> alive;
        try {
            alive = system.alive();
        } catch (StackFailure failure) {
            log.add("the processes cannot be listed: " + failure.getMessage());
            return;
        }
        for (String process : expected) {
            boolean missing = !heldBefore.contains(process) && !heldDown.contains(process) && !alive.contains(process);
            if (missing && start(process)) {
                endedByThemselves.incrementAndGet();
                log.add(process + " has ended by itself and was started again");
            }
        }
    }

    private boolean start(String process) {
        try {
            return !abandoned.getAsBoolean() && system.launch(process);
        } catch (StackFailure failure) {
            log.add(process + " cannot be started yet: " + failure.getMessage());
            return false;
        }
    }

    @Override
    public void close() {
        closed = true;
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
