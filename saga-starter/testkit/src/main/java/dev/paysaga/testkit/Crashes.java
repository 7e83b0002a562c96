package dev.paysaga.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.assertj.core.api.ThrowingConsumer;
import org.springframework.context.ConfigurableApplicationContext;

/** Crashes applications at each of their steps. See "Test a crash" in docs/starter/starter.md. */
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
        return CrashRun.execute(
                List.of(start),
                contexts -> stimulus.accept(contexts.getFirst()),
                contexts -> done.test(contexts.getFirst()),
                contexts -> outcome.accept(contexts.getFirst()));
    }

    /**
     * The same for the applications of a saga, on new databases and a new broker. Only the application whose step it is crashes.
     * Deadlines run in real time, so one that is shorter than the restarts can fire.
     */
    public static List<String> atEachStep(
            Applications applications,
            ThrowingConsumer<RunningApplications> stimulus,
            Predicate<RunningApplications> done,
            ThrowingConsumer<RunningApplications> outcome) {
        List<Class<?>> mains = applications.launchers().getFirst().all();
        Function<List<ConfigurableApplicationContext>, RunningApplications> running =
                contexts -> new RunningApplications(mains, contexts);
        String registry = "mock://" + UUID.randomUUID();
        try (KafkaBroker kafka = KafkaBroker.start()) {
            var starts = new ArrayList<Supplier<ConfigurableApplicationContext>>();
            for (Launcher launcher : applications.launchers()) {
                Map<String, Object> properties = TestServers.properties(launcher.createDatabase(), kafka);
                properties.put("saga.schema-registry-url", registry);
                starts.add(() -> launcher.start(properties));
            }
            return CrashRun.execute(
                    starts,
                    contexts -> stimulus.accept(running.apply(contexts)),
                    contexts -> done.test(running.apply(contexts)),
                    contexts -> outcome.accept(running.apply(contexts)));
        }
    }
}
