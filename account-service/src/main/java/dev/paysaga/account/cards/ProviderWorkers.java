package dev.paysaga.account.cards;

import dev.paysaga.account.cards.CardQueue.Claim;
import dev.paysaga.account.cards.ProviderAccountStore.Access;
import dev.paysaga.account.payment.CardsDue;
import dev.paysaga.account.provider.PaymentProvider;
import dev.paysaga.saga.jdbc.Pending;
import dev.paysaga.saga.jdbc.RoundTrip;
import dev.paysaga.saga.lease.LeasedWorker;
import dev.paysaga.saga.lease.LeasedWorkers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.stereotype.Component;

/** Leases provider accounts that have work. Each has its own threads and limits, so one that hangs delays no other. */
@Component
final class ProviderWorkers implements SmartLifecycle, SmartInitializingSingleton {

    /** How often a worker looks for payments that became due without waking it, and how long it stays without work. */
    private static final Duration LOOK_AGAIN = Duration.ofMillis(200);

    private static final Logger log = LoggerFactory.getLogger(ProviderWorkers.class);

    private final ProviderAccountService service;
    private final ProviderAccountStore accounts;
    private final CardQueue queue;
    private final CardTurns turns;
    private final ProviderChanges changes;
    private final LostPayments lost;
    private final KeyChecks keys;
    private final CardProperties properties;
    private final JdbcOperations jdbc;
    private volatile @Nullable LeasedWorkers running;

    ProviderWorkers(
            ProviderAccountService service,
            ProviderAccountStore accounts,
            CardQueue queue,
            CardTurns turns,
            ProviderChanges changes,
            LostPayments lost,
            KeyChecks keys,
            CardProperties properties,
            JdbcOperations jdbc) {
        this.service = service;
        this.accounts = accounts;
        this.queue = queue;
        this.turns = turns;
        this.changes = changes;
        this.lost = lost;
        this.keys = keys;
        this.properties = properties;
        this.jdbc = jdbc;
    }

    /** Runs before the port opens. After that, waiting clients can hold every connection. */
    @Override
    public void afterSingletonsInstantiated() {
        if (!service.providers().isEmpty()
                && accounts.list(null).stream().anyMatch(account -> account.live() != properties.live())) {
            throw new IllegalStateException(
                    "account.cards.live is " + properties.live()
                            + ", but this database has provider accounts of the other mode. Test and live money need separate installations.");
        }
    }

    @Override
    public synchronized void start() {
        if (running != null || service.providers().isEmpty()) {
            return;
        }
        UUID lease = UUID.randomUUID();
        var workers = new LeasedWorkers(
                "provider-worker",
                accounts.leases(),
                lease,
                properties.lease(),
                most -> accounts.lease(lease, properties.lease(), service.providers(), most).stream()
                        .map(id -> new Worker(id, lease))
                        .toList());
        running = workers;
        workers.start();
    }

    @Override
    public synchronized void stop() {
        LeasedWorkers workers = running;
        running = null;
        if (workers != null) {
            workers.stop();
        }
    }

    @Override
    public boolean isRunning() {
        return running != null;
    }

    @EventListener
    void on(CardsDue due) {
        LeasedWorkers workers = running;
        if (workers != null) {
            workers.wake(due.providerAccountId());
        }
    }

    private final class Worker implements LeasedWorker {

        private final UUID id;
        private final UUID lease;
        private final Semaphore news = new Semaphore(0);
        private final AtomicLong nextRequest = new AtomicLong(System.nanoTime());
        private final Map<String, AtomicLong> nextAtEndpoint = new ConcurrentHashMap<>();

        /** The orders that have a turn, and the account's own id during its upkeep. */
        private final Set<UUID> busy = ConcurrentHashMap.newKeySet();

        /** Whether work may be waiting for a free slot. Only then does the end of a turn cause another claim. */
        private volatile boolean full;

        private boolean upkeepWaits;
        private volatile boolean fetching;
        private volatile boolean ended;
        private volatile boolean failed;

        Worker(UUID id, UUID lease) {
            this.id = id;
            this.lease = lease;
        }

        @Override
        public void run() {
            try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
                boolean active = true;
                while (active && !ended) {
                    startDueWork(threads);
                    // The next worker does not know when the last request was sent.
                    active = !busy.isEmpty() || nextRequest.get() > System.nanoTime();
                    active |= news.tryAcquire(LOOK_AGAIN.toMillis(), TimeUnit.MILLISECONDS);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException e) {
                fail(e);
            }
        }

        private void startDueWork(Executor threads) {
            news.drainPermits();
            full = true;
            Set<UUID> taken = Set.copyOf(busy);
            int free = properties.concurrency() - taken.size();
            if (free <= 0) {
                return;
            }
            // Read with each claim, so that no turn begins with a key that any replica has replaced.
            var trip = new RoundTrip(jdbc);
            Pending<Optional<Access>> stored = accounts.access(id, trip);
            Pending<List<Claim>> claims = queue.claim(id, lease, taken, upkeepWaits ? free - 1 : free, trip);
            trip.send();
            Access access = stored.get().orElseThrow();
            fetching = access.fetching();
            PaymentProvider provider = service.connectPerEndpoint(access, this::keepRate);
            boolean upkeepDue =
                    (access.keyCheckDue() || access.changesDue() || access.lostPaymentsDue()) && !taken.contains(id);
            upkeepWaits = upkeepDue && claims.get().size() == free;
            full = claims.get().size() >= free - 1;
            if (upkeepDue && !upkeepWaits) {
                begin(id, threads, () -> upkeep(access, provider));
            }
            for (Claim claim : claims.get()) {
                begin(claim.orderId(), threads, () -> turns.take(claim, id, provider));
            }
        }

        private void upkeep(Access access, PaymentProvider provider) {
            if (access.keyCheckDue()) {
                keys.check(access, provider);
            }
            if (access.changesDue()) {
                changes.list(access, provider);
            }
            if (access.lostPaymentsDue()) {
                lost.checkDue(id, provider);
            }
        }

        private void begin(UUID subject, Executor threads, Runnable work) {
            busy.add(subject);
            threads.execute(() -> {
                try {
                    work.run();
                } catch (RuntimeException e) {
                    fail(e);
                } finally {
                    busy.remove(subject);
                    if (full) {
                        wake();
                    }
                }
            });
        }

        private void keepRate(String endpoint) {
            awaitSlot(
                    nextAtEndpoint.computeIfAbsent(endpoint, any -> new AtomicLong(System.nanoTime())),
                    properties.endpointGap());
            awaitSlot(nextRequest, properties.paymentGap(fetching));
        }

        private static void awaitSlot(AtomicLong nextSlot, Duration pause) {
            long gap = pause.toNanos();
            long now = System.nanoTime();
            long slot = nextSlot.updateAndGet(next -> Math.max(next, now) + gap) - gap;
            while (System.nanoTime() < slot) {
                LockSupport.parkNanos(slot - System.nanoTime());
            }
        }

        private void fail(RuntimeException e) {
            log.warn("Provider account {} pauses for a few seconds: {}", id, e.toString());
            failed = true;
            end();
        }

        @Override
        public UUID id() {
            return id;
        }

        @Override
        public void wake() {
            news.release();
        }

        @Override
        public boolean isWoken() {
            return news.availablePermits() > 0;
        }

        @Override
        public void end() {
            ended = true;
            wake();
        }

        @Override
        public boolean hasFailed() {
            return failed;
        }
    }
}
