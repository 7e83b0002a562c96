package dev.paysaga.chaos.clients;

import dev.paysaga.cli.client.NoResponse;
import dev.paysaga.cli.client.UnexpectedAnswer;
import dev.paysaga.reconciliation.Difference;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Runs clients and records how each one ends. Thread-safe. */
public final class ClientOutcomes {

    /** Longer than any fault of a database lasts. */
    private static final Duration LASTING_ERROR = Duration.ofMinutes(1);

    /** All requests of one client. */
    interface Client {
        void run() throws InterruptedException;
    }

    private final Promises promises;
    private final AtomicLong started = new AtomicLong();
    private final AtomicLong finished = new AtomicLong();
    private final AtomicReference<@Nullable String> firstReason = new AtomicReference<>();
    private final Queue<Difference> failures = new ConcurrentLinkedQueue<>();

    ClientOutcomes(Promises promises) {
        this.promises = promises;
    }

    /** @param name identifies the client in reports */
    void run(String name, Client client) {
        started.incrementAndGet();
        try {
            client.run();
            finished.incrementAndGet();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | Error ended) {
            firstReason.compareAndSet(null, String.valueOf(ended.getMessage()));
            record(name, ended);
        }
    }

    private void record(String name, Throwable ended) {
        if (ended instanceof UnexpectedAnswer refused) {
            promises.unexpected(refused.answer());
        } else if (ended instanceof NoResponse silent && silent.serverErrors().compareTo(LASTING_ERROR) >= 0) {
            failures.add(new Difference("lasting-server-error", name, String.valueOf(silent.getMessage())));
        } else if (!(ended instanceof IllegalStateException || ended instanceof UncheckedIOException)) {
            // With these two, a client gives up: a service or the sandbox has not responded, or has refused a step.
            failures.add(new Difference("client-crashed", name, ended + " at " + origin(ended)));
        }
    }

    private static String origin(Throwable crash) {
        StackTraceElement[] trace = crash.getStackTrace();
        return trace.length == 0 ? "an unknown place" : trace[0].toString();
    }

    public long started() {
        return started.get();
    }

    /** The number of clients that got all their responses. */
    public long finished() {
        return finished.get();
    }

    /** Why the first client did not finish; empty if all did. */
    public String firstReason() {
        return Objects.requireNonNullElse(firstReason.get(), "");
    }

    /** The clients that crashed or kept getting status 500. No fault excuses either. */
    public List<Difference> failures() {
        return List.copyOf(failures);
    }
}
