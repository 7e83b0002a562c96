package dev.paysaga.stack.demo;

import dev.paysaga.events.PaymentSaga;
import dev.paysaga.reconciliation.Comparison;
import dev.paysaga.reconciliation.KafkaLog;
import dev.paysaga.reconciliation.Report;
import dev.paysaga.reconciliation.RestoreCheck;
import dev.paysaga.reconciliation.RestoreCheck.Missing;
import dev.paysaga.reconciliation.StatementUnavailable;
import dev.paysaga.reconciliation.Statements;
import dev.paysaga.reconciliation.Window;
import dev.paysaga.stack.client.Services;
import dev.paysaga.stack.processes.PaymentSystem;
import dev.paysaga.stack.processes.StackFailure;
import java.net.UnknownHostException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/** Runs reconciliation for a running system. Needs only a token, and no access to databases. */
public final class Reconciliation {

    /** Bounds the memory. The topics are read once for each window. */
    private static final int ORDERS_PER_WINDOW = 20_000;

    private Reconciliation() {}

    /**
     * Compares the statements of all services with each other and with the topics.
     *
     * @throws StackFailure if a service or the broker does not answer
     */
    public static Report of(PaymentSystem system) {
        return of(system, null);
    }

    /** @param since older orders are left out; null compares all */
    public static Report of(PaymentSystem system, @Nullable Instant since) {
        return of(statements(system), new KafkaLog(system.bootstrapServers(), PaymentSaga.topics()), since);
    }

    /** The same for a deployed system. */
    public static Report of(Statements statements, KafkaLog log, @Nullable Instant since) {
        Comparison comparison = new Comparison(statements, log, Clock.systemUTC()).withWholeLedger();
        try {
            var windows = new ArrayList<Window>();
            Instant from = since;
            for (Instant cut : comparison.cut(new Window(since, null), ORDERS_PER_WINDOW)) {
                windows.add(new Window(from, cut));
                from = cut;
            }
            windows.add(new Window(from, null));
            return comparison.run(windows);
        } catch (StatementUnavailable e) {
            throw unavailable(e);
        } catch (KafkaException e) {
            throw new StackFailure("Cannot read the topics: " + e.getMessage(), e);
        }
    }

    /**
     * Finds data that a service lacks after its database was restored from a backup, as far as the orders show it.
     *
     * @throws StackFailure if a service does not answer
     */
    public static List<Missing> restored(PaymentSystem system, String service) {
        return restored(statements(system), service);
    }

    /** The same for a deployed system. */
    public static List<Missing> restored(Statements statements, String service) {
        try {
            return new RestoreCheck(statements).of(service);
        } catch (StatementUnavailable e) {
            throw unavailable(e);
        }
    }

    private static StackFailure unavailable(StatementUnavailable e) {
        // The message of an UnknownHostException is only the host's name.
        String hint = e.getCause() instanceof UnknownHostException ? " (unknown host)" : "";
        return new StackFailure("Cannot read the statements: " + e.getMessage() + hint, e);
    }

    private static Statements statements(PaymentSystem system) {
        var services = new Services(system);
        String token = services.token(null, List.of("ops"));
        return new Statements(
                Statements.SERVICES.stream()
                        .collect(Collectors.toMap(
                                Function.identity(),
                                service -> services.address(service).resolve("/"))),
                () -> token);
    }
}
