package dev.paysaga.sandbox;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Chooses the fault of each request of one account, and records the requests. */
final class Faults {
    private static final int RECORDED = 1000;
    private static final int LONGEST_RANDOM_DELAY_SECONDS = 4;
    private static final long LONGEST_HOLD_SECONDS = 300;

    private final List<Rule> rules = new ArrayList<>();
    private final Deque<Traffic.Request> requests = new ArrayDeque<>();
    private SplittableRandom random = new SplittableRandom(0);
    private Gate gate = new Gate();
    private long requestCount;
    private long faultCount;

    /**
     * @param operation null for all
     * @param always false for the next matching request only
     */
    record Rule(@Nullable Operation operation, SandboxFault fault, boolean always, long delaySeconds) {
        Rule {
            ApiError.check(fault != null, "fault is required");
            ApiError.check(
                    delaySeconds >= 0 && delaySeconds <= 365 * Payment.DAY, "delaySeconds must be from 0 to a year");
        }
    }

    private static final class Gate {
        final CountDownLatch open = new CountDownLatch(1);
        final AtomicInteger waiting = new AtomicInteger();
    }

    record Drawn(SandboxFault fault, long delaySeconds, Gate gate) {
        /** Waits for the release, or for the delay if there is one. */
        void hold() throws InterruptedException {
            gate.waiting.incrementAndGet();
            try {
                gate.open.await(delaySeconds > 0 ? delaySeconds : LONGEST_HOLD_SECONDS, TimeUnit.SECONDS);
            } finally {
                gate.waiting.decrementAndGet();
            }
        }
    }

    synchronized void seed(long seed) {
        random = new SplittableRandom(seed);
    }

    synchronized void add(Rule rule) {
        rules.add(rule);
    }

    /** Removes all rules, and lets held requests continue. */
    synchronized void release() {
        rules.clear();
        gate.open.countDown();
        gate = new Gate();
    }

    synchronized @Nullable Drawn draw(Operation operation, @Nullable String key, double share) {
        Drawn drawn = choose(operation, share);
        requests.addLast(new Traffic.Request(operation, key, drawn == null ? null : drawn.fault()));
        if (requests.size() > RECORDED) {
            requests.removeFirst();
        }
        requestCount++;
        faultCount += drawn == null ? 0 : 1;
        return drawn;
    }

    private @Nullable Drawn choose(Operation operation, double share) {
        for (Rule rule : rules) {
            if (rule.operation() == null || rule.operation() == operation) {
                if (!rule.always()) {
                    rules.remove(rule);
                }
                return new Drawn(rule.fault(), rule.delaySeconds(), gate);
            }
        }
        SandboxFault fault = pick(SandboxFault.values(), share);
        if (fault == SandboxFault.STORED_500 && operation == Operation.REFUND) {
            // Such a refund would stay unknown for a day, so that no run with random faults could settle.
            fault = SandboxFault.STORED_500_EXECUTED;
        }
        return fault == null ? null : new Drawn(fault, randomDelaySeconds(), gate);
    }

    /** One of the choices with the probability {@code share}, otherwise null. */
    synchronized <T> @Nullable T pick(T[] choices, double share) {
        return share > 0 && random.nextDouble() < share ? choices[random.nextInt(choices.length)] : null;
    }

    synchronized long randomDelaySeconds() {
        return 1L + random.nextInt(LONGEST_RANDOM_DELAY_SECONDS);
    }

    synchronized Traffic traffic(int callbacksPending, long rateLimited) {
        return new Traffic(
                List.copyOf(requests), gate.waiting.get(), callbacksPending, requestCount, faultCount, rateLimited);
    }
}
