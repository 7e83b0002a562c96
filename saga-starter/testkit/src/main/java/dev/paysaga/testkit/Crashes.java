package dev.paysaga.testkit;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowingConsumer;
import org.springframework.context.ConfigurableApplicationContext;

/** Crashes an application at each of its steps. See "Test a crash" in docs/starter/starter.md. */
public final class Crashes {

    private Crashes() {}

    /**
     * Ends each transaction that handles or publishes an event once before its commit, and restarts the application. When the work is
     * done, it delivers each event a second time, checks the outcome, and stops the application. The callbacks get the current context.
     *
     * @param start starts the application, always on the same PostgreSQL database and Kafka
     * @param stimulus causes the work. If it throws after a crash, it is repeated, as a client would repeat its request
     * @param done whether the work has ended. It should also hold for a doubled effect, so that {@code outcome} can report that
     * @param outcome asserts that each effect happened once
     * @return the steps, which are also printed
     * @throws AssertionError if the outcome is wrong, if an event is parked, if there is no step, or after two minutes without a further step
     */
    public static List<String> atEachStep(
            Supplier<ConfigurableApplicationContext> start,
            ThrowingConsumer<ConfigurableApplicationContext> stimulus,
            Predicate<ConfigurableApplicationContext> done,
            ThrowingConsumer<ConfigurableApplicationContext> outcome) {
        return CrashRun.execute(start, stimulus, done, outcome);
    }
}
