package dev.paysaga.chaos.bench;

import dev.paysaga.cli.client.LedgerClient;
import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.Sql;
import dev.paysaga.cli.processes.StackFailure;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "search",
        description = "Compares the console's overview and searches at two numbers of stored orders. The orders stay."
                + " Exits with 1 if one takes more than twice as long.")
final class BenchSearchCommand extends PaysagaCommand {

    private static final String FIGURES = "v1/ledger/daily-figures";

    @Option(names = "--from", defaultValue = "10000", description = "The smaller number of orders (${DEFAULT-VALUE}).")
    private long from;

    @Option(names = "--to", defaultValue = "1000000", description = "The larger one (${DEFAULT-VALUE}).")
    private long to;

    @Option(names = "--rounds", defaultValue = "200", description = "Requests of each kind (${DEFAULT-VALUE}).")
    private int rounds;

    private record Sample(String id, String number) {}

    @Override
    public Integer call() throws SQLException {
        PaymentSystem system = system();
        long stored = rows(system, "select count(*) from orders", row -> row.getLong(1))
                .getFirst();
        if (rounds < 1 || from < stored + 100 || to <= from) {
            throw usageError(
                    "The stack has %d orders. --from must be at least 100 more, --to more than that, and --rounds from 1."
                            .formatted(stored));
        }
        BenchGrowthCommand.requireSpace(to);
        String merchant = Shop.open(BenchCommand.target(system)).merchant();
        List<Sample> samples = fill(system, merchant, from - stored);
        // Cold code would slow the first measurement, and so flatter the second.
        measure(system, samples, 3 * rounds);
        Map<String, Double> small = measure(system, samples, rounds);
        Map<String, Double> large = measure(system, fill(system, merchant, to - from), rounds);
        Terminal.OUT.printf("%-34s %,10d %,10d  ratio%n", "median in ms, with so many orders:", from, to);
        double worst = 0;
        for (Map.Entry<String, Double> before : small.entrySet()) {
            double after = large.getOrDefault(before.getKey(), Double.NaN);
            worst = Math.max(worst, after / before.getValue());
            Terminal.OUT.printf(
                    "  %-32s %10.1f %10.1f %6.2f%n",
                    before.getKey(), before.getValue(), after, after / before.getValue());
        }
        return worst <= 2 ? 0 : 1;
    }

    /** Adds orders with their payers' addresses, and returns some that have left the console's index. */
    private List<Sample> fill(PaymentSystem system, String merchant, long orders) throws SQLException {
        note("Adding %,d orders.".formatted(orders));
        new SettledOrders(system.databases(), merchant).add(orders);
        try (Connection account = system.databases().administer("account");
                Connection console = system.databases().administer("console")) {
            Sql.execute(account, """
                    insert into payment_payers (order_id, email)
                    select order_id, md5(order_id::text)::uuid || '@example.com' from payments where merchant_id = '%s'
                    on conflict do nothing
                    """.formatted(merchant), "vacuum (analyze) payment_payers", "checkpoint");
            Sql.execute(
                    console,
                    "delete from orders_seen where merchant_id = '%s' and last_at < now() - interval '30 days'"
                            .formatted(merchant),
                    "vacuum (analyze) orders_seen");
        }
        LedgerClient ledger = LedgerClient.of(system);
        if (!Await.holds(
                Duration.ofMinutes(20),
                () -> ledger.get(FIGURES).path("complete").asBoolean())) {
            throw new StackFailure("account-service has not added up the new transfers within 20 minutes.");
        }
        String old = """
                select order_id, out_trade_no from orders
                 where merchant_id = '%s' and created_at < now() - interval '31 days' order by random() limit %d
                """.formatted(merchant, rounds);
        return rows(system, old, row -> new Sample(row.getString(1), row.getString(2)));
    }

    /** The median of each request, in milliseconds. */
    private static Map<String, Double> measure(PaymentSystem system, List<Sample> samples, int rounds) {
        LedgerClient ledger = LedgerClient.of(system);
        try (var console = new ConsoleClient(system)) {
            var requests = new LinkedHashMap<String, Consumer<Sample>>();
            requests.put("overview", any -> expect(console, "/", "Revenue"));
            // The overview would hide a slow call behind an earlier response.
            requests.put("its figures, from the service", any -> ledger.get(FIGURES));
            requests.put(
                    "search by number", order -> expect(console, "/find?q=" + order.number(), "/orders/" + order.id()));
            requests.put("search by id", order -> expect(console, "/find?q=" + order.id(), "/orders/" + order.id()));
            requests.put(
                    "search by e-mail address",
                    order -> expect(console, "/find?q=" + order.number() + "@example.com", "/orders/" + order.id()));
            requests.put(
                    "search for an unknown number",
                    any -> expect(console, "/find?q=T-" + System.nanoTime(), "Nothing found"));
            var times = new LinkedHashMap<String, List<Double>>();
            for (int round = 0; round < rounds; round++) {
                Sample order = samples.get(round % samples.size());
                requests.forEach((name, request) -> {
                    long begin = System.nanoTime();
                    request.accept(order);
                    times.computeIfAbsent(name, any -> new ArrayList<>()).add((System.nanoTime() - begin) / 1e6);
                });
            }
            var medians = new LinkedHashMap<String, Double>();
            times.forEach((name, millis) -> medians.put(name, Spread.of(millis).median()));
            return medians;
        }
    }

    private static void expect(ConsoleClient console, String path, String text) {
        if (!console.page(path).contains(text)) {
            throw new StackFailure("The console's response to " + path + " lacks: " + text);
        }
    }

    private static <T> List<T> rows(PaymentSystem system, String query, Sql.Reader<T> reader) throws SQLException {
        try (Connection connection = system.databases().administer("order")) {
            return Sql.list(connection, query, reader);
        }
    }
}
