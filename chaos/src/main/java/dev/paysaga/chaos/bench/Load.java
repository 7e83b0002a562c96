package dev.paysaga.chaos.bench;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.StackFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;

/** Places orders in a shop, and notes when. */
final class Load {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Shop shop;

    /** The scheduled time of each POST, in nanoseconds since the epoch, by order id. */
    final Map<String, Long> postedAt = new ConcurrentHashMap<>();

    /** How many orders were not accepted, by status and problem. */
    final Map<String, Integer> refused = new ConcurrentHashMap<>();

    Load(Shop shop) {
        this.shop = shop;
    }

    /** Wall-clock time with the resolution of the monotonic clock. */
    static long now() {
        return START_EPOCH + (System.nanoTime() - START_NANOS);
    }

    private static final long START_NANOS = System.nanoTime();
    private static final long START_EPOCH = epochNanos(Instant.now());

    static long epochNanos(Instant instant) {
        return Math.addExact(Math.multiplyExact(instant.getEpochSecond(), 1_000_000_000L), instant.getNano());
    }

    /** Sends orders at a fixed rate. The latency of a delayed order counts from its scheduled time. */
    void atRate(int perSecond, Duration duration) {
        atRate(perSecond, duration, () -> false);
    }

    /** The same, but it sends no further order once {@code stop} is true. */
    void atRate(int perSecond, Duration duration, BooleanSupplier stop) {
        long gap = 1_000_000_000L / perSecond;
        long orders = perSecond * duration.toSeconds();
        long start = now();
        try (var requests = new Requests()) {
            for (long i = 0; i < orders && !stop.getAsBoolean(); i++) {
                long due = start + i * gap;
                Await.nanoTime(due - START_EPOCH + START_NANOS);
                requests.submit(() -> order(due));
            }
        }
    }

    /** Sends orders as fast as this number of concurrent clients can. */
    void atFullSpeed(int orders, int clients) {
        runAll(Collections.nCopies(orders, () -> order(now())), clients);
    }

    /** The same for a time. */
    void atFullSpeed(Duration duration, int clients) {
        long end = now() + duration.toNanos();
        Runnable client = () -> {
            while (now() < end) {
                order(now());
            }
        };
        runAll(Collections.nCopies(clients, client), clients);
    }

    /** Requests this number of refunds for each accepted order. */
    void refund(int times, int clients) {
        var requests = new ArrayList<Runnable>();
        for (int number = 0; number < times; number++) {
            String refundNo = "r-" + number;
            postedAt.keySet().forEach(id -> requests.add(() -> shop.refund(id, refundNo)));
        }
        runAll(requests, clients);
    }

    private static void runAll(List<Runnable> all, int clients) {
        var free = new Semaphore(clients);
        try (var requests = new Requests()) {
            for (Runnable request : all) {
                free.acquireUninterruptibly();
                requests.submit(() -> {
                    try {
                        request.run();
                    } finally {
                        free.release();
                    }
                });
            }
        }
    }

    private void order(long due) {
        HttpResponse<String> answer = shop.order();
        JsonNode body = read(answer.body());
        if (answer.statusCode() == 202) {
            postedAt.put(body.path("orderId").asText(), due);
        } else {
            refused.merge(answer.statusCode() + " " + body.path("type").asText(), 1, Integer::sum);
        }
    }

    private static JsonNode read(String json) {
        try {
            return JSON.readTree(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs requests concurrently. Closing waits for all of them, and throws if one has failed, because the load was then smaller. */
    private static final class Requests implements AutoCloseable {

        private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        private final Queue<RuntimeException> failures = new ConcurrentLinkedQueue<>();
        private int submitted;

        void submit(Runnable request) {
            submitted++;
            threads.execute(() -> {
                try {
                    request.run();
                } catch (RuntimeException e) {
                    failures.add(e);
                }
            });
        }

        @Override
        public void close() {
            threads.close();
            if (!failures.isEmpty()) {
                RuntimeException first = failures.element();
                throw new StackFailure(
                        "%d of %d requests failed, the first with %s. If the stack is running, try a lower load."
                                .formatted(
                                        failures.size(),
                                        submitted,
                                        Objects.requireNonNullElse(first.getCause(), first)),
                        first);
            }
        }
    }
}
