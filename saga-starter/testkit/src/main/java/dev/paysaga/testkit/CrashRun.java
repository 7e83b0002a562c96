package dev.paysaga.testkit;

import dev.paysaga.saga.SagaProperties;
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

    private final List<Member> members = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();

    private List<String> parkedBefore = List.of();
    private long deadline;

    /** The latest exception of a callback while the run waits. */
    private @Nullable Throwable lastFailure;

    /** One application, across its restarts. */
    private static final class Member {
        final Supplier<ConfigurableApplicationContext> start;
        final String name;
        final HeldCommits commits;
        final ApplicationTopics topics;
        ConfigurableApplicationContext context;

        Member(Supplier<ConfigurableApplicationContext> start) {
            this.start = start;
            this.context = start.get();
            try {
                this.commits = new HeldCommits(context);
                this.topics = new ApplicationTopics(context, commits.jdbc());
                this.name = context.getBean(SagaProperties.class).serviceName();
            } catch (RuntimeException e) {
                context.close();
                throw e;
            }
        }

        boolean hasCaughtUp() {
            Delivery delivery = context.getBeanProvider(Delivery.class).getIfUnique();
            return delivery == null || delivery.state().worked().isPositive();
        }

        void close() {
            try {
                commits.remove();
            } finally {
                context.close();
                topics.close();
            }
        }
    }

    private CrashRun() {}

    /** The callbacks get the current contexts, in the order of their starts. */
    static List<String> execute(
            List<Supplier<ConfigurableApplicationContext>> starts,
            Consumer<List<ConfigurableApplicationContext>> stimulus,
            Predicate<List<ConfigurableApplicationContext>> done,
            Consumer<List<ConfigurableApplicationContext>> outcome) {
        var run = new CrashRun();
        try {
            starts.forEach(start -> run.members.add(new Member(start)));
            run.crashAtEachStep(stimulus, done);
            run.deliverAgain();
            run.check(outcome);
            return List.copyOf(run.steps);
        } finally {
            run.members.forEach(Member::close);
        }
    }

    private List<ConfigurableApplicationContext> contexts() {
        return members.stream().map(member -> member.context).toList();
    }

    private void crashAtEachStep(
            Consumer<List<ConfigurableApplicationContext>> stimulus,
            Predicate<List<ConfigurableApplicationContext>> done) {
        crashUntil(
                "the events from before the test have been read",
                () -> members.stream().allMatch(Member::hasCaughtUp));
        members.forEach(member -> member.topics.markStart());
        parkedBefore = parkedEvents();
        members.forEach(member -> member.commits.install());
        stimulate(stimulus);
        crashUntil("the work is done", () -> done.test(contexts()));
        crashUntil("all events are published and handled", this::isSettled);
        if (steps.isEmpty()) {
            throw failure("The crash test found no step: no transaction handled or published an event.", null);
        }
    }

    /** After the first round Kafka has all events. The second shows that each application has read those of the others. */
    private boolean isSettled() {
        long before = published();
        return Stream.concat(members.stream(), members.stream()).allMatch(member -> member.topics.areSettled())
                && published() == before;
    }

    private long published() {
        return members.stream()
                .mapToLong(member -> member.topics.published().size())
                .sum();
    }

    private List<String> parkedEvents() {
        return members.stream()
                .flatMap(member -> HeldCommits.parkedEvents(member.commits.jdbc()).stream())
                .toList();
    }

    /** The stimulus has its own thread, because its transaction may be the one that is held. */
    private void stimulate(Consumer<List<ConfigurableApplicationContext>> stimulus) {
        while (true) {
            List<ConfigurableApplicationContext> current = contexts();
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
        print("Delivering each event a second time");
        for (Member member : members) {
            member.context.close();
            member.topics.rewind();
            restart(member);
        }
        crashUntil("the records are handled a second time", this::isSettled);
    }

    private void check(Consumer<List<ConfigurableApplicationContext>> outcome) {
        try {
            outcome.accept(contexts());
        } catch (AssertionError wrong) {
            throw failure("""
                    The outcome is wrong after the crashes: %s

                    Each step ran twice, and only the database rolled its first run back. Look for
                      - a call to another system without an idempotency key that stays the same,
                      - a KafkaTemplate send instead of EventPublisher, or a @KafkaListener instead of an @EventHandler,
                      - state that is kept in memory.""".formatted(wrong.getMessage()), wrong);
        }
        if (!parkedBefore.containsAll(parkedEvents())) {
            throw failure("A step has not completed: its event is parked.", null);
        }
    }

    private void crashUntil(String goal, BooleanSupplier reached) {
        if (lastFailure == null) {
            renewDeadline();
        }
        while (true) {
            if (crashAtHeldStep()) {
                continue;
            }
            if (holds(reached)) {
                return;
            }
            pause(goal);
        }
    }

    private boolean crashAtHeldStep() {
        for (Member member : members) {
            List<HeldCommits.Step> held = member.commits.held();
            if (!held.isEmpty()) {
                crash(member, held);
                return true;
            }
        }
        return false;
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

    private void crash(Member member, List<HeldCommits.Step> held) {
        for (HeldCommits.Step step : held) {
            steps.add((members.size() > 1 ? member.name + ", " : "") + member.topics.describe(step));
            print("Crash " + steps.size() + ": " + steps.getLast());
        }
        if (steps.size() > MOST_STEPS) {
            throw failure(
                    "More than " + MOST_STEPS + " steps. Use a smaller stimulus, and one that is safe to repeat.",
                    null);
        }
        kill(member);
        // Only now, so that no retry of the old application has committed these steps.
        member.commits.allow(held);
        restart(member);
    }

    /** The pools go first: a killed process could not write to its database either. Its errors are not worth logging. */
    private void kill(Member member) {
        ConfigurableApplicationContext dying = member.context;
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
            while (member.commits.terminate() || !closing.isDone()) {
                pause("the application has stopped");
            }
        } finally {
            levels.forEach(logger -> logging.setLogLevel(logger.getName(), logger.getConfiguredLevel()));
        }
    }

    private void restart(Member member) {
        renewDeadline();
        Task<ConfigurableApplicationContext> starting = Task.run(member.start::get);
        while (!starting.isDone()) {
            if (starting.isCommitting()) {
                // The start itself publishes an event. That would be a new step after each restart.
                member.commits.releasePublishers();
            }
            pause("the application has started again");
        }
        if (starting.state() != Future.State.SUCCESS) {
            throw failure("The application did not start again.", starting.exceptionNow());
        }
        member.context = Objects.requireNonNull(starting.resultNow());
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
        parkedEvents().forEach(event -> text.append("\nParked: ").append(event));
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
