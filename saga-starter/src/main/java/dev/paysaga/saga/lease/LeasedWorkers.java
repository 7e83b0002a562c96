package dev.paysaga.saga.lease;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leases rows that have work, such as the remote systems that a service calls, and runs a worker for each on its own virtual thread. So
 * one that hangs delays no other, and its limits hold over all replicas. An instance is started and stopped once.
 */
public final class LeasedWorkers {

    /** A lease is renewed so many times before it would end. */
    private static final int RENEWALS = 3;

    private static final Duration POLL = Duration.ofSeconds(1);

    /** Work of this replica ends the pause. */
    private static final Duration IDLE_POLL = Duration.ofSeconds(2);

    /** Without any worker. The first retries of a failed request become due within this time. */
    private static final Duration IDLE_AFTER = Duration.ofSeconds(10);

    /** Gathers what many commits make due. */
    private static final Duration SHORTEST_POLL = Duration.ofMillis(20);

    private static final int ROWS_PER_POLL = 200;
    private static final Duration REST = Duration.ofSeconds(5);

    /** Of the time that a service has to stop; other replicas then take over at once. */
    private static final Duration LAST_REQUESTS = Duration.ofSeconds(2);

    private static final Logger log = LoggerFactory.getLogger(LeasedWorkers.class);

    private final String name;
    private final LeaseTable table;
    private final UUID lease;
    private final Duration length;
    private final IntFunction<List<? extends LeasedWorker>> source;
    private final Thread polling;
    private final Semaphore due = new Semaphore(0);
    private final Map<UUID, LeasedWorker> workers = new ConcurrentHashMap<>();
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
    private volatile boolean stopped;

    /**
     * @param name of threads, and in log lines
     * @param length at least 3 s
     * @param source leases at most so many rows with this lease and length, and returns their workers
     */
    public LeasedWorkers(
            String name,
            LeaseTable table,
            UUID lease,
            Duration length,
            IntFunction<List<? extends LeasedWorker>> source) {
        this.name = name;
        this.table = table;
        this.lease = lease;
        this.length = length;
        this.source = source;
        this.polling = Thread.ofPlatform().daemon().name(name).unstarted(this::poll);
    }

    /** Begins to look for work, every second or two. */
    public void start() {
        polling.start();
    }

    /** Signals that a row has work now. Call it after the commit. */
    public void wake(UUID id) {
        LeasedWorker worker = workers.get(id);
        if (worker != null) {
            worker.wake();
        } else {
            due.release();
        }
    }

    /** Ends the workers, waits briefly for them, and releases all leases. */
    public void stop() {
        stopped = true;
        try {
            polling.interrupt();
            polling.join(LAST_REQUESTS);
            workers.values().forEach(LeasedWorker::end);
            long deadline = System.nanoTime() + LAST_REQUESTS.toNanos();
            for (Thread thread : threads) {
                thread.join(Duration.ofNanos(deadline - System.nanoTime()));
            }
            workers.clear();
            table.releaseAll(lease);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            log.warn("The leases of {} end in {} s: {}", name, length.toSeconds(), e.toString());
        }
    }

    private void poll() {
        long renewed = System.nanoTime();
        long worked = renewed;
        try {
            while (!stopped) {
                due.drainPermits();
                Duration pause = POLL;
                try {
                    if (System.nanoTime() - renewed > length.toNanos() / RENEWALS) {
                        renewed = System.nanoTime();
                        renew();
                    }
                    List<? extends LeasedWorker> leased = source.apply(ROWS_PER_POLL);
                    leased.forEach(this::run);
                    if (leased.size() == ROWS_PER_POLL) {
                        continue;
                    }
                    if (!leased.isEmpty() || !workers.isEmpty()) {
                        worked = System.nanoTime();
                    } else if (System.nanoTime() - worked > IDLE_AFTER.toNanos()) {
                        pause = IDLE_POLL;
                    }
                } catch (RuntimeException e) {
                    if (!stopped) {
                        log.warn("{} waits for the database: {}", name, e.toString());
                    }
                }
                if (due.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS)) {
                    due.tryAcquire(Integer.MAX_VALUE, SHORTEST_POLL.toMillis(), TimeUnit.MILLISECONDS);
                }
            }
        } catch (InterruptedException stopping) {
            // stop() does the rest.
        }
    }

    private void run(LeasedWorker worker) {
        LeasedWorker former = workers.put(worker.id(), worker);
        if (former != null) {
            former.end(); // its lease expired while the database was unavailable
        }
        Thread.ofVirtual().name(name).start(() -> {
            threads.add(Thread.currentThread());
            try {
                worker.run();
            } finally {
                // In this order: what becomes due in between wakes the worker, and is looked for again.
                if (worker.equals(workers.get(worker.id()))) {
                    release(worker);
                }
                workers.remove(worker.id(), worker);
                if (worker.isWoken()) {
                    due.release();
                }
                threads.remove(Thread.currentThread());
            }
        });
    }

    private void release(LeasedWorker worker) {
        try {
            table.release(lease, worker.id(), worker.hasFailed() ? REST : Duration.ZERO);
        } catch (RuntimeException e) {
            log.debug("The lease of {} ends by itself", worker.id(), e);
        }
    }

    private void renew() {
        Map<UUID, LeasedWorker> present = Map.copyOf(workers);
        if (!present.isEmpty()) {
            Set<UUID> held = table.renew(lease, length, present.keySet());
            present.values().stream()
                    .filter(worker -> !held.contains(worker.id()))
                    .forEach(LeasedWorker::end);
        }
    }
}
