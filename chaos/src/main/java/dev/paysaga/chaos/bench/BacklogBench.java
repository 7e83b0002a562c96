package dev.paysaga.chaos.bench;

import dev.paysaga.chaos.bench.ProcessorTime.Used;
import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.hooks.WebhookReceiver;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.StackFailure;
import dev.paysaga.reconciliation.ConsumerLag;
import dev.paysaga.wire.AdminClients;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.jspecify.annotations.Nullable;

/** Samples the backlogs of recording, reconciliation and webhook delivery while one merchant places orders. */
final class BacklogBench {

    private static final String ENDPOINT = "bench";
    private static final int SAMPLE_SECONDS = 10;
    private static final int CLIENTS = 64;

    /** At full speed, the time is checked after each round of this many orders. */
    private static final int ROUND = 1_000;

    private static final Duration DRAINED = Duration.ofMinutes(3);

    private final PaymentSystem system;
    private final Target target;
    private final Consumer<String> out;

    BacklogBench(PaymentSystem system, Target target, Consumer<String> out) {
        this.system = system;
        this.target = target;
        this.out = out;
    }

    /**
     * @param rate orders per second; null for full speed
     * @return whether the services finished all accepted orders
     */
    boolean run(@Nullable Integer rate, Duration duration, int webhookRate) throws Exception {
        Shop shop = Shop.open(target);
        var load = new Load(shop);
        var services = new Services(system);
        try (var receiver = new WebhookReceiver(services, shop.merchant(), ENDPOINT, 0, any -> 204, any -> {});
                Admin kafka = AdminClients.create(
                        Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, system.bootstrapServers()));
                var thread = Executors.newSingleThreadExecutor()) {
            setRate(services, shop, receiver, webhookRate);
            DiskSpace disk = DiskSpace.of(system.databases());
            ProcessorTime before = ProcessorTime.now(system);
            sampleUntilDone(thread.submit(() -> place(load, rate, duration)), load, kafka);
            boolean finished = system.inFlight().await(DRAINED).none();

            int orders = load.postedAt.size();
            print(ProcessorTime.now(system).since(before), orders);
            DiskSpace.of(system.databases()).printGrowth(disk, orders, out);
            if (!load.refused.isEmpty()) {
                out.accept("refused: " + load.refused);
            }
            return finished;
        }
    }

    private static void setRate(Services services, Shop shop, WebhookReceiver receiver, int rate) throws IOException {
        Answer response = services.attempt(
                "notification",
                "PUT",
                "/v1/webhook-endpoints/" + ENDPOINT,
                Services.json(Map.of("url", "http://127.0.0.1:" + receiver.port() + "/hooks", "ratePerSecond", rate)),
                services.token(shop.merchant(), List.of("notifications:write")),
                null);
        if (!response.ok()) {
            throw new StackFailure("--webhook-rate was refused: " + response);
        }
    }

    private static void place(Load load, @Nullable Integer rate, Duration duration) {
        if (rate != null) {
            load.atRate(rate, duration);
            return;
        }
        long end = System.nanoTime() + duration.toNanos();
        while (System.nanoTime() - end < 0) {
            load.atFullSpeed(ROUND, CLIENTS);
        }
    }

    private void sampleUntilDone(Future<?> placing, Load load, Admin kafka) throws Exception {
        out.accept("seconds   accepted   unrecorded events   seconds to reconcile   pending webhooks");
        long began = System.nanoTime();
        boolean done;
        do {
            done = SustainedBench.isDoneWithin(placing, Duration.ofSeconds(SAMPLE_SECONDS));
            Map<String, Long> lag =
                    ConsumerLag.of(kafka, ConsumerLag.ends(kafka), group -> group.startsWith(Databases.CONSOLE));
            out.accept(String.format(
                    Locale.ROOT,
                    "%7d %,10d %,19d %,22d %,18d",
                    TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began),
                    load.postedAt.size(),
                    lag.values().stream().reduce(0L, Math::max),
                    count(Databases.CONSOLE, "orders_to_compare"),
                    count("notification", "webhook_deliveries where due_at is not null")));
        } while (!done);
    }

    private long count(String service, String rows) throws SQLException {
        return system.databases().number(service, "select count(*) from " + rows);
    }

    private void print(Used used, int orders) {
        out.accept("");
        out.accept("CPU time per order");
        used.byProcess().forEach((name, time) -> print(name, time, orders));
        print("total", used.total(), orders);
    }

    private void print(String name, Duration time, int orders) {
        out.accept(String.format(Locale.ROOT, "  %-34s %7.2f ms", name, Used.millisOf(time, orders)));
    }
}
