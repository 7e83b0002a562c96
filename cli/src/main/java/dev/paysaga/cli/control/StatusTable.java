package dev.paysaga.cli.control;

import dev.paysaga.cli.processes.PaymentSystem;
import java.io.PrintStream;
import java.util.List;

/** Prints the processes as a table. */
public final class StatusTable {

    private static final int MEGABYTE = 1024 * 1024;

    private StatusTable() {}

    public static void print(List<PaymentSystem.State> states, PrintStream out) {
        out.printf("  %-23s %-9s %6s %8s %9s%n", "process", "state", "port", "pid", "RSS");
        for (PaymentSystem.State state : states) {
            out.printf(
                    "  %-23s %-9s %6d %8s %6d MB%n",
                    state.name(),
                    state.state(),
                    state.port(),
                    state.pid() == null ? "-" : state.pid().toString(),
                    state.rssBytes() / MEGABYTE);
        }
        long total = states.stream().mapToLong(PaymentSystem.State::rssBytes).sum();
        out.printf("  %-23s %-9s %6s %8s %6d MB%n", "total", "", "", "", total / MEGABYTE);
    }
}
