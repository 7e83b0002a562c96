package dev.paysaga.chaos;

import dev.paysaga.chaos.faults.RunLog;
import dev.paysaga.chaos.verdict.ChaosResult;
import dev.paysaga.chaos.verdict.OrderTimeline;
import dev.paysaga.chaos.verdict.Verdict;
import dev.paysaga.cli.processes.PaymentSystem;
import java.io.PrintStream;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

/** Prints the result of a run, and the timelines of the first orders with a difference. */
record ChaosReport(PaymentSystem system, RunLog log, PrintStream out) {

    /** The number of orders whose history is printed after an error. */
    private static final int PRINTED_ORDERS = 3;

    void print(ChaosResult result) {
        out.println();
        out.print(result.text());
        result.tolerated().forEach(difference -> out.println("  tolerated: " + difference));
        if (result.verdict() == Verdict.NOT_CLEAN) {
            out.printf("%nFindings:%n");
            if (!result.pending().isEmpty()) {
                out.println("  still in flight: " + result.pending());
            }
            result.wrong().forEach(difference -> out.println("  ✗ " + difference));
            result.wrong().stream()
                    .flatMap(difference ->
                            OrderTimeline.ids(difference.subject()).limit(1))
                    .distinct()
                    .limit(PRINTED_ORDERS)
                    .forEach(this::printTimeline);
            if (result.wrong().isEmpty()) {
                log.entries().forEach(entry -> out.printf("  %s  %s%n", time(entry.at()), entry.text()));
            }
        }
        result.evidence().missing().forEach(missing -> out.println("  ? " + missing));
    }

    /** The history of an order together with the faults. */
    private void printTimeline(UUID orderId) {
        out.printf("%n  %s%n", orderId);
        var lines = new ArrayList<>(timeline(orderId));
        log.entries().forEach(entry -> lines.add(new RunLog.Entry(entry.at(), "FAULT        " + entry.text())));
        lines.sort(Comparator.comparing(RunLog.Entry::at));
        lines.forEach(line -> out.printf("    %s  %s%n", time(line.at()), line.text()));
    }

    List<RunLog.Entry> timeline(UUID orderId) {
        try {
            return OrderTimeline.of(system.databases(), orderId);
        } catch (SQLException e) {
            return List.of(new RunLog.Entry(Instant.now(), "cannot be read: " + e.getMessage()));
        }
    }

    private static String time(Instant at) {
        return at.truncatedTo(java.time.temporal.ChronoUnit.MILLIS).toString();
    }
}
