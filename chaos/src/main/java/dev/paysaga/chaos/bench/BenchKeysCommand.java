package dev.paysaga.chaos.bench;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.chaos.bench.ProcessorTime.Used;
import dev.paysaga.cli.client.OperatorClient;
import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.StackFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "keys", description = "Compares orders with an API key and with a JWT, in alternating pairs.")
final class BenchKeysCommand extends PaysagaCommand {

    private static final int WARM_UP_CLIENTS = 16;
    private static final String ROW = "%-32s %-28s %-28s %s%n";

    @Option(names = "--rate", defaultValue = "50", description = "Orders per second (${DEFAULT-VALUE}).")
    private int rate;

    @Option(
            names = "--seconds",
            defaultValue = "10",
            description = "Duration of each half of a pair (${DEFAULT-VALUE}).")
    private int seconds;

    @Option(names = "--pairs", defaultValue = "8", description = "Number of pairs (${DEFAULT-VALUE}).")
    private int pairs;

    private final List<Sample> withJwt = new ArrayList<>();
    private final List<Sample> withKey = new ArrayList<>();

    /** In milliseconds. */
    private record Sample(double cpu, double p50, double p99) {}

    @Override
    public Integer call() {
        if (rate < 1 || seconds < 1 || pairs < 1) {
            throw new StackFailure("--rate, --seconds and --pairs must be at least 1.");
        }
        PaymentSystem system = system();
        Target target = BenchCommand.target(system);
        Shop jwt = Shop.open(target);
        OperatorClient orders = OperatorClient.of(system, "order", List.of("ops", "ops:admin"));
        JsonNode created = OperatorClient.accepted(orders.post(
                "v1/api-keys", Map.of("merchantId", jwt.merchant(), "name", "bench", "scopes", Shop.SCOPES)));
        Shop key = jwt.withToken(created.path("secret").asText());
        try (var arrivals = new Arrivals(system.bootstrapServers())) {
            for (Shop shop : List.of(jwt, key)) {
                Measurement.burst(shop, 4 * rate * seconds, WARM_UP_CLIENTS, arrivals, Terminal.OUT::println);
            }
            for (int pair = 1; pair <= pairs; pair++) {
                Terminal.OUT.println("pair " + pair + " of " + pairs);
                // The order alternates, so that a stack that is still getting faster favors neither.
                for (Shop shop : pair % 2 == 0 ? List.of(jwt, key) : List.of(key, jwt)) {
                    (shop.equals(key) ? withKey : withJwt).add(measure(shop, system, arrivals));
                }
            }
        } finally {
            orders.post("v1/api-keys/" + created.at("/key/id").asText() + "/revocation", Map.of());
        }
        Terminal.OUT.printf(ROW, "ms: median (lowest to highest)", "JWT", "API key", "API key / JWT");
        print("order-service's CPU per order", Sample::cpu);
        print("POST to PAID, p50", Sample::p50);
        print("POST to PAID, p99", Sample::p99);
        return 0;
    }

    private Sample measure(Shop shop, PaymentSystem system, Arrivals arrivals) {
        var load = new Load(shop);
        ProcessorTime before = ProcessorTime.now(system);
        load.atRate(rate, Duration.ofSeconds(seconds));
        Measurement measurement = Measurement.of(load, arrivals, Terminal.OUT::println);
        Duration cpu = ProcessorTime.now(system).since(before).byProcess().entrySet().stream()
                .filter(process -> process.getKey().matches("order(#\\d+)?"))
                .map(Map.Entry::getValue)
                .reduce(Duration.ZERO, Duration::plus);
        if (!measurement.complete() || !load.refused.isEmpty()) {
            throw new StackFailure("Some orders were refused or not paid. Try a lower --rate.");
        }
        Histogram latency = measurement.postToPaid();
        return new Sample(
                Used.millisOf(cpu, measurement.orders()),
                latency.getValueAtPercentile(50) / 1e3,
                latency.getValueAtPercentile(99) / 1e3);
    }

    private void print(String figure, ToDoubleFunction<Sample> value) {
        List<Double> jwt = withJwt.stream().map(value::applyAsDouble).toList();
        List<Double> key = withKey.stream().map(value::applyAsDouble).toList();
        List<Double> ratios = IntStream.range(0, pairs)
                .mapToObj(pair -> key.get(pair) / jwt.get(pair))
                .toList();
        Terminal.OUT.printf(
                ROW,
                figure,
                Spread.of(jwt).text("%.2f"),
                Spread.of(key).text("%.2f"),
                Spread.of(ratios).text("%.2f"));
    }
}
