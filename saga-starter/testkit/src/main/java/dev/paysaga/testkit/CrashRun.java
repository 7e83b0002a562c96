package dev.paysaga.testkit;

import dev.paysaga.saga.inbox.Delivery;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerConfiguration;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ConfigurableApplicationContext;

/** One run of {@link Crashes#atEachStep}. */
final class CrashRun {

    private static final int MOST_STEPS = 50;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Supplier<ConfigurableApplicationContext> start;
    private final HeldCommits commits;
    private final ApplicationTopics topics;
    private final List<String> steps = new ArrayList<>();

    private ConfigurableApplicationContext application;
    private List<String> parkedBefore = List.of();
    private long deadline;

    /** The latest exception of a callback while the run waits. */
    private @Nullable Throwable lastFailure;

    private CrashRun(Supplier<ConfigurableApplicationContext> start, ConfigurableApplicationContext first) {
        this.start = start;
        this.application = first;
        this.commits = new HeldCommits(first);
        this.topics = new ApplicationTopics(first, commits.jdbc());
    }

    static List<String> execute(
            Supplier<ConfigurableApplicationContext> start,
            Consumer<ConfigurableApplicationContext> stimulus,
            Predicate<ConfigurableApplicationContext> done,
            Consumer<ConfigurableApplicationContext> outcome) {
        try (ConfigurableApplicationContext first = start.get()) {
            var run = new CrashRun(start, first);
            try {
                run.crashAtEachStep(stimulus, done);
                run.deliverAgain();
                run.check(outcome);
                return List.copyOf(run.steps);
            } finally {
                run.commits.remove();
                run.application.close();
                run.topics.close();
            }
        }
    }

    private void crashAtEachStep(
            Consumer<ConfigurableApplicationContext> stimulus, Predicate<ConfigurableApplicationContext> done) {
        crashUntil("the application has read the events from before the test", this::hasCaughtUp);
        topics.markStart();
        parkedBefore = commits.parkedEvents();
        commits.install();
        stimulate(stimulus);
        crashUntil("the work is done", () -> done.test(application));
        crashUntil("all events are published and handled", topics::areSettled);
        if (steps.isEmpty()) {
            throw failure("The crash test found no step: no transaction handled or published an event.", null);
        }
    }

    private boolean hasCaughtUp() {
        Delivery delivery = application.getBeanProvider(Delivery.class).getIfUnique();
        return delivery == null || delivery.state().worked().isPositive();
    }

    /** The stimulus has its own thread, because its transaction may be the one that is held. */
    private void stimulate(Consumer<ConfigurableApplicationContext> stimulus) {
        while (true) {
            ConfigurableApplicationContext current = application;
            Future<Boolean> attempt = Task.run(() -> {
                stimulus.accept(current);
                return true;
            });
            crashUntil("the stimulus succeeds", attempt::isDone);
            if (attempt.state() == Future.State.SUCCESS) {
                lastFailure = null;
                return;
            }
            lastFailure = attempt.exceptionNow();
            if (steps.isEmpty()) {
                throw failure("The stimulus failed before any crash.", lastFailure);
            }
            pause("the stimulus succeeds");
        }
    }

    private void deliverAgain() {
        application.close();
        topics.rewind();
        print("Delivering each event a second time");
        restart();
        crashUntil("the records are handled a second time", topics::areSettled);
    }

    private void check(Consumer<ConfigurableApplicationContext> outcome) {
        try {
            outcome.accept(application);
        } catch (AssertionError wrong) {
            throw failure("""
                    The outcome is wrong after the crashes: %s

                    Each step ran twice, and only the database rolled its first run back. Look for
                      - a call to another system without an idempotency key that stays the same,
                      - a KafkaTemplate send instead of EventPublisher, or a @KafkaListener instead of an @EventHandler,
                      - state that is kept in memory.""".formatted(wrong.getMessage()), wrong);
        }
        if (!parkedBefore.containsAll(commits.parkedEvents())) {
            throw failure("A step has not completed: its event is parked.", null);
        }
    }

    private void crashUntil(String goal, BooleanSupplier reached) {
        if (lastFailure == null) {
            renewDeadline();
        }
        while (true) {
            List<HeldCommits.Step> held = commits.held();
            if (!held.isEmpty()) {
                crash(held);
            } else if (holds(reached)) {
                return;
            } else {
                pause(goal);
            }
        }
    }

    /** A condition may throw at first, for example for a row that does not exist yet. */
    private boolean holds(BooleanSupplier condition) {
        try {
            return condition.getAsBoolean();
        } catch (RuntimeException | AssertionError e) {
            lastFailure = e;
            return false;
        }
    }

    private void crash(List<HeldCommits.Step> held) {
        for (HeldCommits.Step step : held) {
            steps.add(topics.describe(step));
            print("Crash " + steps.size() + ": " + steps.getLast());
        }
        if (steps.size() > MOST_STEPS) {
            throw failure(
                    "More than " + MOST_STEPS + " steps. Use a smaller stimulus, and one that is safe to repeat.",
                    null);
        }
        kill();
        // Only now, so that no retry of the old application has committed these steps.
        commits.allow(held);
        restart();
    }

    /** The pools go first: a killed process could not write to its database either. Its errors are not worth logging. */
    private void kill() {
        ConfigurableApplicationContext dying = application;
        LoggingSystem logging = LoggingSystem.get(getClass().getClassLoader());
        List<LoggerConfiguration> levels = logging.getLoggerConfigurations().stream()
                .filter(logger -> logger.getConfiguredLevel() != null)
                .toList();
        levels.forEach(logger -> logging.setLogLevel(logger.getName(), LogLevel.OFF));
        Future<Boolean> closing = Task.run(() -> {
            try (dying) {
                for (DataSource pool : dying.getBeansOfType(DataSource.class).values()) {
                    if (pool instanceof AutoCloseable closeable) {
                        closeable.close();
                    }
                }
            }
            return true;
        });
        renewDeadline();
        try {
            while (commits.terminate() || !closing.isDone()) {
                pause("the application has stopped");
            }
        } finally {
            levels.forEach(logger -> logging.setLogLevel(logger.getName(), logger.getConfiguredLevel()));
        }
    }

    private void restart() {
        renewDeadline();
        Task<ConfigurableApplicationContext> starting = Task.run(start::get);
        while (!starting.isDone()) {
            if (starting.isCommitting()) {
                // The start itself publishes an event. That would be a new step after each restart.
                commits.releasePublishers();
            }
            pause("the application has started again");
        }
        if (starting.state() != Future.State.SUCCESS) {
            throw failure("The application did not start again.", starting.exceptionNow());
        }
        application = Objects.requireNonNull(starting.resultNow());
        renewDeadline();
    }

    private void renewDeadline() {
        deadline = System.nanoTime() + PATIENCE.toNanos();
    }

    /** JUnit's {@code @Timeout} interrupts the thread, and gets the same report. */
    private void pause(String goal) {
        if (Thread.interrupted() || System.nanoTime() - deadline > 0) {
            throw failure(
                    "Timed out while waiting until %s. %s"
                            .formatted(
                                    goal,
                                    steps.isEmpty() ? "There was no step." : "The last step: " + steps.getLast() + "."),
                    lastFailure);
        }
        LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }

    private AssertionError failure(String message, @Nullable Throwable cause) {
        var text = new StringBuilder(message);
        for (int index = 0; index < steps.size(); index++) {
            text.append("\nCrash ").append(index + 1).append(": ").append(steps.get(index));
        }
        commits.parkedEvents().forEach(event -> text.append("\nParked: ").append(event));
        return new AssertionError(text.toString(), cause);
    }

    private static void print(String line) {
        System.out.println(line);
    }

    /** Work on a thread of its own. */
    private static final class Task<T> extends FutureTask<T> {

        private final Thread thread =
                Thread.ofPlatform().daemon().name("crash-test").unstarted(this);

        private Task(Callable<T> work) {
            super(work);
        }

        static <T> Task<T> run(Callable<T> work) {
            var task = new Task<>(work);
            task.thread.start();
            return task;
        }

        boolean isCommitting() {
            return Stream.of(thread.getStackTrace())
                    .anyMatch(frame -> frame.getClassName().startsWith("org.postgresql.")
                            && frame.getMethodName().equals("commit"));
        }
    }
}
