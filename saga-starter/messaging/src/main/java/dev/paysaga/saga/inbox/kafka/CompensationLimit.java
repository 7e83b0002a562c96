package dev.paysaga.saga.inbox.kafka;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;

/**
 * Limits the compensating events that this replica processes, so that many of them do not delay forward events: a token bucket
 * and, while forward events arrive, a share of the time. The share adapts to the machine: under load the same work takes longer,
 * and so does the pause after it. An operator can lift the limit through the management endpoint {@code compensations}.
 */
@Endpoint(id = "compensations", defaultAccess = Access.NONE)
final class CompensationLimit {

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private static final int POLLS_A_SECOND = 10;

    /** Limits the pause after a poll that waited, for example for a lock: its duration is no measure of load. */
    private static final long LONGEST_PAUSE = SECOND;

    private final int perSecond;
    private final double share;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition drained = lock.newCondition();
    private boolean draining;

    /** When the events that were let through so far have used up their time. */
    private long paidUntil = System.nanoTime();

    private volatile long forwardEventsAt = System.nanoTime() - 2 * SECOND;

    /**
     * @param perSecond events a second; 0 for no limit
     * @param share of the time that may be spent on them while forward events come; 1 for no limit
     */
    CompensationLimit(int perSecond, double share) {
        this.perSecond = perSecond;
        this.share = share;
    }

    /**
     * The answer of the endpoint.
     *
     * @param eventsPerSecond of this replica; 0 for no limit
     * @param draining whether the limit is lifted
     */
    record State(int eventsPerSecond, boolean draining) {}

    @ReadOperation
    State state() {
        lock.lock();
        try {
            return new State(perSecond, draining);
        } finally {
            lock.unlock();
        }
    }

    /** @param drain true lifts the limit until it is called with false, or the service restarts */
    @WriteOperation
    void drain(boolean drain) {
        lock.lock();
        try {
            draining = drain;
            paidUntil = System.nanoTime();
            drained.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits until this many events may be processed. A poll may begin when the one before it has used up its time. Up to a second
     * of unused time can be used at once.
     */
    void await(int events) throws InterruptedException {
        lock.lock();
        try {
            if (draining) {
                return;
            }
            long now = System.nanoTime();
            long turn = Math.max(paidUntil, now - SECOND);
            paidUntil = perSecond == 0 ? turn : turn + events * SECOND / perSecond;
            long wait = turn - now;
            while (wait > 0 && !draining) {
                wait = drained.awaitNanos(wait);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Gives back the time of events that {@link #await} let through and that were no work, such as duplicates. */
    void refund(int events) {
        lock.lock();
        try {
            paidUntil -= perSecond == 0 ? 0 : events * SECOND / perSecond;
        } finally {
            lock.unlock();
        }
    }

    /** Forward events are processed now: for a second from now on, compensations get only their share of the time. */
    void forwardEvents() {
        forwardEventsAt = System.nanoTime();
    }

    /** To be called after each poll that {@link #await} let through, with the time it took. */
    void took(long nanos) {
        long pause = pauseAfter(nanos);
        if (pause == 0) { // keeps unused time
            return;
        }
        long pausedUntil = System.nanoTime() + pause;
        lock.lock();
        try {
            if (pausedUntil - paidUntil > 0) {
                paidUntil = pausedUntil;
            }
        } finally {
            lock.unlock();
        }
    }

    /** The pause after a poll of compensations that took this long, in nanoseconds. */
    long pauseAfter(long nanos) {
        boolean alone = System.nanoTime() - forwardEventsAt > SECOND;
        return alone ? 0 : Math.min((long) (nanos / share) - nanos, LONGEST_PAUSE);
    }

    /**
     * Limits a poll to the events of a tenth of a second. A poll is one transaction, whose announcements are relayed together and
     * delay what comes after them.
     */
    int limitPoll(int maxPollRecords) {
        return perSecond == 0 ? maxPollRecords : Math.clamp(perSecond / POLLS_A_SECOND, 1, maxPollRecords);
    }
}
