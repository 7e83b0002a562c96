package dev.paysaga.account.settlement.proof;

import dev.paysaga.account.settlement.SettlementProperties;
import dev.paysaga.account.settlement.SourceStore;
import dev.paysaga.account.settlement.domain.ProofOfCash;
import dev.paysaga.account.settlement.domain.ProofOfCash.CurrencyProof;
import dev.paysaga.account.settlement.domain.ProofOfCash.SourceProof;
import dev.paysaga.saga.GaugeAge;
import dev.paysaga.saga.PeriodicTask;
import dev.paysaga.saga.PeriodicTask.FirstRun;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/** The gauges about settlement, from the latest proof of cash. */
@Component
public final class SettlementGauges {

    private static final int POLLS_PER_REFRESH = 60;

    private final SourceStore sources;
    private final ProofStore proofs;
    private final GaugeAge age;
    private volatile ProofOfCash latest = new ProofOfCash(null, false, false, false, 0, 0, List.of(), List.of());

    SettlementGauges(SourceStore sources, ProofStore proofs, MeterRegistry meters) {
        this.sources = sources;
        this.proofs = proofs;
        this.age = new GaugeAge(meters, "settlement");
        gauge(
                meters,
                "sources.differing",
                "Statement sources whose stated balance has an unexplained difference",
                () -> bySource(source -> source.status() == ProofOfCash.Status.DIFFERS ? 1 : 0));
        gauge(
                meters,
                "statements.missing",
                "Statement sources without a new balance for 5 days",
                () -> bySource(source -> source.statementMissing() ? 1 : 0));
        gauge(
                meters,
                "lines.pending",
                "Statement lines that matching has yet to process",
                () -> bySource(SourceProof::pendingLines));
        gauge(
                meters,
                "lines.suspended",
                "Statement lines with money in suspense",
                () -> byCurrency(CurrencyProof::suspendedCount));
        gauge(
                meters,
                "transfers.overdue",
                "Transfers that statements should have confirmed by now",
                () -> byCurrency(CurrencyProof::overdueCount));
    }

    @Bean
    PeriodicTask settlementGaugesTask(SettlementProperties properties) {
        return new PeriodicTask(
                "settlement-gauges",
                properties.poll().multipliedBy(POLLS_PER_REFRESH),
                FirstRun.AFTER_INTERVAL,
                this::refresh);
    }

    public void refresh() {
        if (!sources.list().isEmpty()) {
            latest = proofs.read(null);
        }
        age.reset();
    }

    private long bySource(ToLongFunction<SourceProof> count) {
        return latest.sources().stream().mapToLong(count).sum();
    }

    private long byCurrency(ToLongFunction<CurrencyProof> count) {
        return latest.currencies().stream().mapToLong(count).sum();
    }

    private static void gauge(MeterRegistry meters, String name, String description, Supplier<Number> value) {
        Gauge.builder("paysaga.settlement." + name, value)
                .description(description)
                .register(meters);
    }
}
