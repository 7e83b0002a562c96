package dev.paysaga.chaos.bench;

import dev.paysaga.chaos.bench.yardstick.Yardstick;
import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.StackFailure;
import java.net.URI;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/** A yardstick's process and databases, and the load on them: the same requests from the same client as for Paysaga. */
final class RunningYardstick implements AutoCloseable {

    private static final Pattern LISTENING = Pattern.compile("listening on (\\d+)");
    private static final Duration LIMIT = Duration.ofHours(2);

    private final Yardstick yardstick;
    private final PaymentSystem system;
    private final CommandProcess process;
    private final Shop shop;
    private long accepted;

    RunningYardstick(Yardstick yardstick, PaymentSystem system) throws SQLException {
        this.yardstick = yardstick;
        this.system = system;
        this.process = new CommandProcess(LIMIT, "the yardstick " + yardstick, yardstick.create(system));
        URI address = URI.create("http://127.0.0.1:" + process.await(LISTENING).group(1));
        this.shop = Shop.stocked(new Target(system, List.of(address), new Services(system), false));
    }

    /** @param orders committed in this time */
    record Result(long orders, Duration time) {

        double perSecond() {
            return orders / (time.toNanos() / 1e9);
        }
    }

    ProcessHandle handle() {
        return process.handle();
    }

    Result load(Duration duration, int clients) {
        var load = new Load(shop);
        long began = System.nanoTime();
        load.atFullSpeed(duration, clients);
        if (!load.refused.isEmpty()) {
            throw new StackFailure("The yardstick " + yardstick + " refused orders: " + load.refused);
        }
        accepted += load.postedAt.size();
        return new Result(load.postedAt.size(), Duration.ofNanos(System.nanoTime() - began));
    }

    /** @throws StackFailure if a database does not have exactly the accepted orders */
    void verify() throws SQLException {
        List<Long> committed = yardstick.committed(system.databases());
        if (committed.stream().anyMatch(orders -> orders != accepted)) {
            throw new StackFailure(
                    "The yardstick " + yardstick + " accepted " + accepted + " orders, but committed " + committed);
        }
    }

    @Override
    public void close() throws SQLException {
        process.close();
        yardstick.drop(system.databases());
    }
}
