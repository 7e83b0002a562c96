package dev.paysaga.chaos.bench;

import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;

/** Measures how long each page of the web console takes while orders are placed and many events are recorded. */
final class PagesBench {

    private static final int EVENTS_OF_AN_ORDER = 7;

    /** Marks the recorded events that this class has made up. */
    private static final String SOURCE = "bench";

    private static final double LIMIT_MILLIS = 300;

    private static final Duration WARM_UP = Duration.ofSeconds(20);

    private final PaymentSystem system;
    private final Target target;
    private final Consumer<String> out;

    PagesBench(PaymentSystem system, Target target, Consumer<String> out) {
        this.system = system;
        this.target = target;
        this.out = out;
    }

    /**
     * Measures and prints the results.
     *
     * @param rate orders a second
     * @param events recorded events beside which the pages are read
     * @return whether the p99 of every page is within the limit
     */
    boolean run(int rate, Duration duration, int events) throws SQLException {
        delete();
        try {
            out.accept("%,d events of %,d orders are recorded".formatted(events, events / EVENTS_OF_AN_ORDER));
            recordEvents(events / EVENTS_OF_AN_ORDER);
            var shop = Shop.open(target);
            var load = new Load(shop);
            measure(load, shop, rate, WARM_UP);
            out.accept("pages beside " + rate + " orders/s");
            Map<String, Histogram> pages = measure(load, shop, rate, duration);
            pages.forEach((page, times) -> out.accept("  %-32s %s".formatted(page, Measurement.milliseconds(times))));
            out.accept("  the console's process has %,d MiB"
                    .formatted(target.memory().getOrDefault("console", 0L) >> 20));
            return pages.values().stream().allMatch(times -> times.getValueAtPercentile(99) / 1000.0 <= LIMIT_MILLIS);
        } finally {
            delete();
        }
    }

    /** Requests the pages one after the other, as one busy person does, until all orders are placed. */
    private Map<String, Histogram> measure(Load load, Shop shop, int rate, Duration duration) {
        var times = new LinkedHashMap<String, Histogram>();
        var orders = CompletableFuture.runAsync(() -> load.atRate(rate, duration));
        try (var console = new ConsoleClient(system)) {
            while (!orders.isDone()) {
                pages(load, shop.merchant()).forEach((name, path) -> {
                    long begin = System.nanoTime();
                    console.page(path);
                    times.computeIfAbsent(name, any -> new Histogram(3))
                            .recordValue((System.nanoTime() - begin) / 1000);
                });
            }
        }
        orders.join();
        return times;
    }

    private static Map<String, String> pages(Load load, String merchant) {
        String order = load.postedAt.keySet().stream().findAny().orElse("");
        var pages = new LinkedHashMap<String, String>();
        pages.put("overview", "/");
        pages.put("its charts", "/samples?minutes=60");
        pages.put("orders", "/orders");
        pages.put("orders that wait", "/orders?unsettled=true&quiet=5");
        pages.put("orders of a merchant", "/orders?merchantId=bench-7");
        pages.put("find an order by its number", "/find?q=BENCH-4711");
        if (!order.isEmpty()) {
            pages.put("one order", "/orders/" + order);
        }
        pages.put("work orders", "/work-orders");
        pages.put("parked events", "/parked-events");
        pages.put("differences", "/differences");
        pages.put("live", "/feed");
        pages.put("live, of one type", "/feed?only=OrderPaid");
        pages.put("ledger", "/ledger");
        pages.put("accounts of a merchant", "/ledger?merchantId=" + merchant);
        pages.put("one account", "/ledger/account?accountId=shop&merchantId=" + merchant);
        pages.put("trial balance", "/finance/trial-balance");
        pages.put("webhooks", "/webhooks");
        pages.put("system", "/system");
        pages.put("actions", "/actions");
        return pages;
    }

    /**
     * Records orders of the last month, without the last two days: reconciliation compares those. Ids begin with the time, as those of
     * real events do.
     */
    private void recordEvents(int orders) throws SQLException {
        try (Connection connection = system.databases().connect("console")) {
            Sql.execute(connection, """
                    create temporary table made_up as
                    select n, now() - interval '2 days' - (%1$d - n) * interval '27 days' / %1$d as placed_at
                      from generate_series(1, %1$d) n
                    """.formatted(orders));
            Sql.execute(connection, """
                    create function pg_temp.id(at timestamptz, n bigint) returns uuid immutable language sql return
                        (lpad(to_hex((extract(epoch from at) * 1000)::bigint), 12, '0') || '7000b' || lpad(to_hex(n), 15, '0'))::uuid
                    """);
            Sql.execute(connection, """
                    insert into orders_seen
                    select pg_temp.id(placed_at, n * 16), 'bench-' || n %% 100, 'BENCH-' || n, 'payer-' || n %% 1000, 'EUR', 1999,
                           case when n %% 1000 = 0 then 'OrderPlaced' else 'OrderPaid' end, placed_at
                      from made_up
                    """.replace("%%", "%"));
            Sql.execute(connection, """
                    insert into published_events (event_id, topic, partition, "offset", key, type, source, at, recorded_at)
                    select pg_temp.id(placed_at, n * 16 + e.number), e.topic, n %% 12, n, pg_temp.id(placed_at, n * 16)::text, e.type,
                           '%s', placed_at, placed_at
                      from made_up
                     cross join (values (1, 'order.events', 'OrderPlaced'), (2, 'inventory.events', 'StockReserved'),
                                        (3, 'account.events', 'PaymentAuthorized'), (4, 'order.events', 'OrderConfirmed'),
                                        (5, 'inventory.events', 'StockCommitted'), (6, 'account.events', 'PaymentCaptured'),
                                        (7, 'order.events', 'OrderPaid')) as e (number, topic, type)
                    """.formatted(SOURCE));
            // PostgreSQL does this in the background, for events that do not come all at once.
            Sql.execute(connection, "select brin_summarize_new_values('published_events_recorded')");
            Sql.execute(connection, "analyze orders_seen");
            Sql.execute(connection, "analyze published_events");
        }
    }

    private void delete() throws SQLException {
        try (Connection connection = system.databases().connect("console")) {
            Sql.execute(connection, "delete from published_events where source = '" + SOURCE + "'");
            Sql.execute(connection, "delete from orders_seen where out_trade_no like 'BENCH-%'");
        }
    }
}
