package dev.paysaga.chaos.bench;

import dev.paysaga.cli.client.LedgerClient;
import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.processes.PaymentSystem;
import java.sql.Connection;
import java.sql.SQLException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "settlement",
        description =
                "Measures importing and matching a bank statement, and the latency of orders beside it. Its deposits and lines stay in the running stack.")
final class BenchSettlementCommand extends PaysagaCommand {

    @Option(
            names = "--entries",
            defaultValue = "50000",
            description = "Entries of the large statement; the small one has a tenth (${DEFAULT-VALUE}).")
    private int entries;

    @Option(names = "--rate", defaultValue = "20", description = "Orders per second (${DEFAULT-VALUE}).")
    private int rate;

    @Override
    public Integer call() throws SQLException {
        if (entries < 10 || entries > 90_000 || rate < 1) {
            throw usageError("--entries must be from 10 to 90000, and --rate positive");
        }
        PaymentSystem system = system();
        Target target = BenchCommand.target(system);
        LedgerClient ledger = LedgerClient.of(system);
        try (var arrivals = new Arrivals(system.bootstrapServers());
                Connection account = system.databases().connect("account")) {
            return new SettlementBench(target, ledger, account, arrivals, rate, Terminal.OUT::println).run(entries)
                    ? 0
                    : 1;
        }
    }
}
