package dev.paysaga.console.system;

import dev.paysaga.console.shared.SystemProperties;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.stereotype.Component;

/** Runs {@code ./paysaga traffic} in the embedded stack, one run at a time. The command ends by itself, also if the console is killed. */
@Component
@ConditionalOnProperty("paysaga.console.local-stack.command")
public final class LocalTraffic implements AutoCloseable {

    public static final Duration DURATION = Duration.ofMinutes(5);

    /** The command also sets up its merchant, and waits for its last orders. */
    private static final Duration TIMEOUT = DURATION.plusMinutes(10);

    private final Path program;

    private @Nullable Run last;

    LocalTraffic(SystemProperties properties) {
        this.program = Objects.requireNonNull(properties.localStack()).command();
    }

    /**
     * @param merchant has the orders of this run, and no others
     * @param result why it failed; empty if it did not
     */
    public record Run(String merchant, Instant endsAt, CompletableFuture<String> result) {

        public boolean isRunning() {
            return !result.isDone();
        }

        public String problem() {
            return result.getNow("");
        }
    }

    /** Null before the first start. */
    public synchronized @Nullable Run last() {
        return last;
    }

    /** Does nothing while a run is in progress. */
    public synchronized void start() {
        if (last != null && last.isRunning()) {
            return;
        }
        Instant now = Instant.now();
        String merchant = "traffic-" + Long.toString(now.toEpochMilli(), Character.MAX_RADIX);
        String minutes = Long.toString(DURATION.toMinutes());
        last = new Run(
                merchant,
                now.plus(DURATION),
                StackCommand.start(
                        TIMEOUT, program.toString(), "traffic", "--merchant", merchant, "--minutes", minutes));
    }

    /** Stops placing orders. Those in flight continue. */
    public synchronized void stop() {
        if (last != null) {
            last.result().complete("");
        }
    }

    @Override
    public void close() {
        stop();
    }
}
