package dev.paysaga.testkit;

import dev.paysaga.saga.deadline.Deadline;
import dev.paysaga.testkit.Backlog.Kind;
import dev.paysaga.testkit.Backlog.Move;
import dev.paysaga.testkit.OfflineApplication.Scheduled;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;

/** One run of a saga in {@link Sagas}: it carries events from outboxes to inboxes, and keeps the timeline. */
final class SagaRun implements OrderSearch.Run {

    private static final int MOST_STEPS = 500;

    /** Immediate attempts after a temporary failure, for a stand-in that fails at first. */
    private static final int ATTEMPTS = 3;

    private record Line(String step, String application, String verb, OutboxEvent event) {}

    private record Delivered(OfflineApplication to, OutboxEvent event) {}

    private final Map<String, OfflineApplication> applications = new LinkedHashMap<>();
    private final RunningApplications running;
    private final Consumer<RunningApplications> outcome;

    private final Backlog backlog = new Backlog();
    private final Set<String> seen = new HashSet<>();
    private final Map<Integer, OutboxEvent> events = new HashMap<>();
    private final Map<Move, Scheduled> deadlines = new HashMap<>();
    private final Map<Move, RuntimeException> stalls = new LinkedHashMap<>();
    private final List<Delivered> delivered = new ArrayList<>();
    private final List<String> steps = new ArrayList<>();
    private final List<Line> lines = new ArrayList<>();

    private SagaRun(List<OfflineApplication> all, Consumer<RunningApplications> outcome) {
        all.forEach(application -> applications.put(application.name(), application));
        this.running = new RunningApplications(
                all.stream().<Class<?>>map(OfflineApplication::main).toList(),
                all.stream().map(OfflineApplication::context).toList());
        this.outcome = outcome;
    }

    static SagaRun start(
            List<OfflineApplication> applications,
            Consumer<RunningApplications> stimulus,
            Consumer<RunningApplications> outcome) {
        var run = new SagaRun(applications, outcome);
        applications.forEach(OfflineApplication::reset);
        stimulus.accept(run.running);
        applications.forEach(run::collect);
        if (run.backlog.pending().isEmpty()) {
            throw new AssertionError("The saga has no step: the stimulus scheduled no deadline, and published no event"
                    + " that one of the applications handles.\n\n" + run.timeline());
        }
        return run;
    }

    @Override
    public Backlog backlog() {
        return backlog;
    }

    /** @param step as {@link #nameOf} writes it */
    void make(String step) {
        List<Move> possible = backlog.possible();
        make(possible.stream()
                .filter(move -> nameOf(move).equals(step))
                .findFirst()
                .orElseThrow(() -> new AssertionError("Step %d cannot be \"%s\". Possible steps: %s\n\n%s"
                        .formatted(
                                steps.size() + 1,
                                step,
                                possible.stream().map(this::nameOf).toList(),
                                timeline()))));
    }

    @Override
    public void make(Move move) {
        if (steps.size() == MOST_STEPS) {
            throw failure("The saga has not ended after " + MOST_STEPS + " steps.", null);
        }
        steps.add(nameOf(move));
        OfflineApplication application = Objects.requireNonNull(applications.get(move.application()));
        OutboxEvent event = events.computeIfAbsent(
                move.number(), any -> application.fire(Objects.requireNonNull(deadlines.get(move))));
        seen.add(event.id());

        RuntimeException stall = deliver(application, event);
        List<String> parked = application.parkedEvents();
        String success = move.kind() == Kind.EVENT ? "handles" : "times out";
        String verb = stall != null ? "fails on" : parked.isEmpty() ? success : "parks";
        lines.add(new Line(steps.size() + ".", application.name(), verb, event));
        if (stall == null) {
            stalls.remove(move);
            deadlines.remove(move);
            delivered.add(new Delivered(application, event));
            backlog.handled(move);
        } else {
            stalls.put(move, stall);
            backlog.stall(move);
        }
        collect(application);
        if (!parked.isEmpty()) {
            throw failure("An event is parked in " + application.name() + ": " + parked.getFirst(), null);
        }
    }

    /** Returns the failure that the inbox would retry without limit, if there is one. */
    private static @Nullable RuntimeException deliver(OfflineApplication application, OutboxEvent event) {
        for (int attempt = 1; ; attempt++) {
            try {
                application.deliver(event);
                return null;
            } catch (RuntimeException e) {
                if (attempt == ATTEMPTS) {
                    return e;
                }
            }
        }
    }

    /** Adds the application's new events and deadlines to the backlog. */
    private void collect(OfflineApplication application) {
        String name = application.name();
        for (OutboxEvent event : OutboxEvent.allOf(application.context())) {
            if (seen.add(event.id())) {
                List<String> consumers = applications.values().stream()
                        .filter(consumer -> consumer.wants(event))
                        .map(OfflineApplication::name)
                        .toList();
                events.put(backlog.publish(name, event.topic(), event.key(), event.type(), consumers), event);
                lines.add(new Line("", name, "publishes", event));
            }
        }

        List<Scheduled> scheduled = application.deadlines();
        for (Move move : List.copyOf(deadlines.keySet())) {
            if (move.application().equals(name) && !scheduled.remove(deadlines.get(move))) {
                deadlines.remove(move);
                stalls.remove(move);
                backlog.cancel(move);
            }
        }
        for (Scheduled added : scheduled) {
            Deadline deadline = added.deadline();
            deadlines.put(
                    backlog.schedule(
                            name, deadline.topic(), deadline.key(), deadline.name(), added.type(), deadline.after()),
                    added);
        }
    }

    /** The inbox drops a duplicate whenever it arrives, so its place in the order cannot matter. */
    @Override
    public void end() {
        stalls.forEach((move, stall) -> {
            throw failure(
                    "%s keeps failing on %s: %s"
                            .formatted(
                                    move.application(), move.type(), NestedExceptionUtils.getMostSpecificCause(stall)),
                    stall);
        });
        delivered.forEach(first -> first.to.deliver(first.event));
        try {
            outcome.accept(running);
        } catch (AssertionError | RuntimeException wrong) {
            String message = wrong instanceof AssertionError ? wrong.getMessage() : wrong.toString();
            throw failure("The outcome is wrong: " + String.valueOf(message).strip(), wrong);
        }
    }

    /** Such as {@code hotel TripCanceled}, with {@code #2} if it is the second possible move of that name. */
    private String nameOf(Move move) {
        long namesakes = backlog.possible().stream()
                .takeWhile(other -> !other.equals(move))
                .filter(other -> other.application().equals(move.application())
                        && other.type().equals(move.type()))
                .count();
        return move.application() + " " + move.type() + (namesakes == 0 ? "" : " #" + (namesakes + 1));
    }

    String timeline() {
        int names =
                applications.keySet().stream().mapToInt(String::length).max().orElse(1);
        int types = lines.stream()
                .mapToInt(line -> line.event.type().length())
                .max()
                .orElse(1);
        int topics = lines.stream()
                .mapToInt(line -> line.event.topic().length())
                .max()
                .orElse(1);
        String format = "%4s %-" + names + "s  %-9s  %-" + types + "s  %-" + topics + "s  %s  %s";
        return lines.stream()
                .map(line -> format.formatted(
                                line.step,
                                line.application,
                                line.verb,
                                line.event.type(),
                                line.event.topic(),
                                line.event.key(),
                                line.step.isEmpty() ? line.event.summary() : "")
                        .stripTrailing())
                .collect(Collectors.joining("\n"));
    }

    private AssertionError failure(String message, @Nullable Throwable cause) {
        return new AssertionError(
                "%s\n\n%s\n\nRepeat it with Sagas.inOrder(\"%s\", applications, stimulus, outcome)"
                        .formatted(message, timeline(), String.join(", ", steps)),
                cause);
    }
}
