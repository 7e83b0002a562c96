package dev.paysaga.system;

import dev.paysaga.cli.processes.Layout;
import java.nio.file.Path;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The stack of all classes with {@link OnSharedStack}. It starts before the first of them and stops after all tests. */
final class SharedStack implements BeforeAllCallback {

    /** After the classes with their own stack, so that this one does not idle beside them. */
    static final int FIRST = Order.DEFAULT + 1;

    static final CommandLine PAYSAGA = new CommandLine("shared").sharingClasses();

    /** Services read this file from their working directory, so it also applies to those that a test restarts. */
    private static final String SETTINGS = """
            # Orders must not time out while a killed process restarts.
            order.deadlines.unconfirmed=10m
            account.refund-pauses=100ms,100ms
            account.cards.lease=5s
            account.cards.first-retry=200ms
            account.cards.longest-retry=2s
            # Tests hold requests at the sandbox until they release them.
            account.stripe.timeout=2m
            paysaga.reconciliation.every=2s
            paysaga.reconciliation.settling=1s
            paysaga.reconciliation.share=0.5
            management.tracing.sampling.probability=0
            """;

    private static final OtlpReceiver TRACES = new OtlpReceiver();

    /** Receives the spans of requests with a sampled {@code traceparent}. */
    static OtlpReceiver traces() {
        return TRACES;
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        context.getRoot()
                .getStore(ExtensionContext.Namespace.GLOBAL)
                .computeIfAbsent(SharedStack.class, key -> prepare());
        // Also restarts processes that a failed test left dead.
        PAYSAGA.succeed("up", "--no-archiving");
    }

    private static AutoCloseable prepare() {
        PAYSAGA.stack().clear();
        Layout.write(
                Path.of(PAYSAGA.variable("PAYSAGA_STATE"), "application.properties"),
                SETTINGS + "management.opentelemetry.tracing.export.otlp.endpoint=" + TRACES.endpoint() + "\n");
        return () -> {
            try (TRACES) {
                PAYSAGA.discard();
            }
        };
    }
}
