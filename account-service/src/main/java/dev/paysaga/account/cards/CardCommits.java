package dev.paysaga.account.cards;

import dev.paysaga.account.cards.CardQueue.Claim;
import dev.paysaga.account.cards.CardQueue.End;
import dev.paysaga.account.cards.CardQueue.Held;
import dev.paysaga.account.payment.AccountMetrics;
import dev.paysaga.account.payment.LockRequest;
import dev.paysaga.account.payment.LockedPayments;
import dev.paysaga.account.payment.PaymentBatches;
import dev.paysaga.account.payment.PaymentPayers;
import dev.paysaga.account.payment.domain.Decision;
import dev.paysaga.account.payment.domain.Payment;
import dev.paysaga.account.payment.domain.PaymentAccounts;
import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.batching.GroupCommit;
import dev.paysaga.saga.jdbc.Pending;
import dev.paysaga.saga.jdbc.RoundTrip;
import dev.paysaga.saga.outbox.Announcement;
import dev.paysaga.saga.outbox.Outbox;
import dev.paysaga.saga.state.Actor;
import dev.paysaga.saga.state.Cause;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/**
 * Commits the steps of card turns. Concurrent steps share a transaction, so all turns together use one connection. A step has an effect
 * only while its turn is the latest.
 */
@Component
final class CardCommits {

    private static final Actor WORKER = Actor.job("provider-worker");
    private static final int MAX_GROUP = 100;
    private static final int MAX_QUEUED = 10_000;

    /** Connections for steps whose group has failed or hangs. The rest of the pool stays free for events and callbacks. */
    private static final int MAX_ALONE = 3;

    private final PaymentBatches payments;
    private final PaymentPayers payers;
    private final CardQueue queue;
    private final Outbox outbox;
    private final AccountMetrics metrics;
    private final TransactionOperations transaction;
    private final GroupCommit<Request<?>, Boolean> groups;
    private final Semaphore alone = new Semaphore(MAX_ALONE, true);

    CardCommits(
            PaymentBatches payments,
            PaymentPayers payers,
            CardQueue queue,
            Outbox outbox,
            AccountMetrics metrics,
            TransactionOperations transaction) {
        this.payments = payments;
        this.payers = payers;
        this.queue = queue;
        this.outbox = outbox;
        this.metrics = metrics;
        this.transaction = transaction;
        this.groups = new GroupCommit<>("card-commits", transaction, MAX_GROUP, MAX_QUEUED, requests -> {
            write(requests);
            return Collections.nCopies(requests.size(), Optional.of(true));
        });
    }

    /** One turn's view of a transaction. */
    record Step(
            UUID orderId,
            Cause cause,
            LockedPayments locked,
            Held held,
            List<Announcement> announcements,
            Map<UUID, Snapshot.Payer> payers,
            List<End> ends) {

        Payment payment() {
            return locked.payment(orderId);
        }

        void decide(BiFunction<Payment, PaymentAccounts, Decision> reaction) {
            // Not derived from the version: after a restore, another event would get a published id and be dropped as a
            // duplicate.
            UUID id = EventIds.derive(orderId, "account", "Provider/" + UUID.randomUUID(), 0);
            Payment before = payment();
            Decision decision = reaction.apply(before, locked.accounts(before));
            locked.record(id, cause, before, decision);
            announcements.add(Announcement.of(id, decision.events()));
        }

        /** Ends the turn with this commit. There is no next step. */
        <T> Optional<T> finish(End end) {
            ends.add(end);
            return Optional.empty();
        }
    }

    private static final class Request<T> {
        final Claim claim;
        final Cause cause;
        final Function<Step, Optional<T>> work;

        /** Of the last attempt. */
        Optional<T> result = Optional.empty();

        Request(Claim claim, Cause cause, Function<Step, Optional<T>> work) {
            this.claim = claim;
            this.cause = cause;
            this.work = work;
        }

        void run(@Nullable Step step) {
            result = step == null ? Optional.empty() : work.apply(step);
        }
    }

    /**
     * Returns after the commit.
     *
     * @param work runs on another thread, and again if its group is rolled back
     * @return empty, and without any effect, if a later turn has begun
     */
    <T> Optional<T> commit(Claim claim, String cause, Function<Step, Optional<T>> work) {
        var request = new Request<>(claim, Cause.of(cause, WORKER), work);
        if (groups.submit(request).isEmpty()) {
            alone(() -> transaction.executeWithoutResult(status -> write(List.of(request))));
        }
        return request.result;
    }

    /** Ends a turn without a change to its payment. */
    void finish(End end) {
        alone(() -> payments.roundTrip().write(trip -> queue.finish(List.of(end), trip)));
    }

    private void alone(Runnable statements) {
        alone.acquireUninterruptibly();
        try {
            statements.run();
        } finally {
            alone.release();
        }
    }

    private void write(List<Request<?>> requests) {
        List<Claim> claims = requests.stream().map(request -> request.claim).toList();
        RoundTrip trip = payments.roundTrip();
        Supplier<LockedPayments> locking = payments.lock(
                claims.stream().map(claim -> LockRequest.of(claim.orderId())).toList(), trip);
        Pending<Map<UUID, Held>> holding = queue.hold(claims, trip);
        trip.send();

        LockedPayments locked = locking.get();
        Map<UUID, Held> latest = holding.get();
        var announcements = new ArrayList<Announcement>();
        var details = new HashMap<UUID, Snapshot.Payer>();
        var ends = new ArrayList<End>();
        for (Request<?> request : requests) {
            Held held = latest.get(request.claim.turn());
            request.run(
                    held == null
                            ? null
                            : new Step(
                                    request.claim.orderId(),
                                    request.cause,
                                    locked,
                                    held,
                                    announcements,
                                    details,
                                    ends));
        }

        payments.save(locked, trip);
        payers.save(details, trip);
        queue.finish(ends, trip);
        outbox.appendAll(announcements, trip);
        trip.send();
        metrics.countAfterCommit(locked);
    }
}
