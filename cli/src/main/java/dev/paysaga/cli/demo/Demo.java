package dev.paysaga.cli.demo;

import dev.paysaga.cli.processes.InFlight;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.reconcile.Reconciliation;
import dev.paysaga.reconciliation.Report;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Runs all scenarios, then reconciliation and the proof of cash. */
final class Demo {

    /** Enough for the last events, because the scenarios wait for their own. */
    private static final Duration SETTLING = Duration.ofMinutes(2);

    private Demo() {}

    /** @return whether all scenarios succeeded and reconciliation finds no difference */
    public static boolean play(PaymentSystem system, PrintStream out, boolean verbose, Runnable afterFirstOrder) {
        List<Scenarios.Outcome> outcomes;
        var scenarios = new Scenarios(system, out, verbose);
        try (scenarios) {
            outcomes = new ArrayList<>(scenarios.all(afterFirstOrder));
        }
        out.printf("%n  Reconciliation%n");
        InFlight.Pending pending = system.inFlight().await(SETTLING);
        if (!pending.none()) {
            out.println("  still in flight: " + pending);
        }
        Report report = Reconciliation.of(system);
        out.print(report.text());
        outcomes.add(ProofOfCash.play(system, scenarios, out));
        out.println();
        for (Scenarios.Outcome outcome : outcomes) {
            out.printf(
                    "  %s %-75s %5.1f s%n",
                    outcome.passed() ? "✓" : "✗", outcome.name(), outcome.took().toMillis() / 1e3);
        }
        return pending.none()
                && report.clean()
                && report.comparedOrders() > 0
                && outcomes.stream().allMatch(Scenarios.Outcome::passed);
    }
}
