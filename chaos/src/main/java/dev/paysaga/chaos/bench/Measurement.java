package dev.paysaga.chaos.bench;

import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;

/** The way of a load's orders through the system, once all of them are paid. */
final class Measurement {

    private static final Duration SETTLING = Duration.ofMinutes(3);

    private final Load load;
    private final Arrivals arrivals;

    private Measurement(Load load, Arrivals arrivals) {
        this.load = load;
        this.arrivals = arrivals;
    }

    /**
     * Waits until all orders of a load are paid.
     *
     * @param out is told if some are not, or were refused
     */
    static Measurement of(Load load, Arrivals arrivals, Consumer<String> out) {
        var measurement = new Measurement(load, arrivals);
        Await.holds(SETTLING, Duration.ofMillis(20), measurement::complete);
        if (measurement.missing() > 0) {
            out.accept("  NOT PAID within " + SETTLING.toSeconds() + " s: " + measurement.missing() + " orders");
        }
        if (!load.refused.isEmpty()) {
            out.accept("  refused: " + load.refused);
        }
        return measurement;
    }

    /** Places orders at a fixed rate, and waits as {@link #of} does. */
    static Measurement atRate(Shop shop, int rate, Duration duration, Arrivals arrivals, Consumer<String> out) {
        var load = new Load(shop);
        load.atRate(rate, duration);
        return of(load, arrivals, out);
    }

    /** Places orders at full speed, and waits as {@link #of} does. */
    static Measurement burst(Shop shop, int orders, int clients, Arrivals arrivals, Consumer<String> out) {
        var load = new Load(shop);
        load.atFullSpeed(orders, clients);
        return of(load, arrivals, out);
    }

    private long missing() {
        return load.postedAt.keySet().stream()
                .filter(id -> !arrivals.paidAt.containsKey(id))
                .count();
    }

    /** Whether all accepted orders are paid. */
    boolean complete() {
        return missing() == 0;
    }

    int orders() {
        return load.postedAt.size();
    }

    /** Orders a second, from the first POST until the last order was paid. */
    double completedPerSecond() {
        long last = load.postedAt.keySet().stream()
                .mapToLong(id -> arrivals.paidAt.getOrDefault(id, 0L))
                .max()
                .orElse(0);
        return load.postedAt.size() / ((last - firstPost()) / 1e9);
    }

    private long firstPost() {
        return load.postedAt.values().stream().mapToLong(Long::longValue).min().orElse(Load.now());
    }

    /** From when each POST was due until Kafka stored its OrderPaid, in microseconds. */
    Histogram postToPaid() {
        var histogram = new Histogram(3);
        load.postedAt.forEach((id, posted) -> {
            Long paid = arrivals.paidAt.get(id);
            if (paid != null) {
                histogram.recordValue(Math.max(0, (paid - posted) / 1000));
            }
        });
        return histogram;
    }

    /** From the commit in PostgreSQL until Kafka stored the event, in microseconds. */
    Histogram commitToKafka(Databases databases) throws SQLException {
        var histogram = new Histogram(3);
        for (String service : Databases.SERVICES) {
            try (Connection connection = databases.administer(service)) {
                String query =
                        "select id, pg_xact_commit_timestamp(xmin) from outbox where created_at >= to_timestamp(?)";
                Sql.each(connection, query, List.of(firstPost() / 1e9), rows -> {
                    Long seen = arrivals.seenAt.get(rows.getObject(1, UUID.class));
                    if (seen != null && rows.getTimestamp(2) != null) {
                        long committed = Load.epochNanos(rows.getTimestamp(2).toInstant());
                        histogram.recordValue(Math.max(0, (seen - committed) / 1000));
                    }
                });
            }
        }
        return histogram;
    }

    static String milliseconds(Histogram microseconds) {
        return String.format(
                "p50 %.1f ms, p99 %.1f ms, max %.1f ms  (%,d)",
                microseconds.getValueAtPercentile(50) / 1000.0,
                microseconds.getValueAtPercentile(99) / 1000.0,
                microseconds.getMaxValue() / 1000.0,
                microseconds.getTotalCount());
    }
}
