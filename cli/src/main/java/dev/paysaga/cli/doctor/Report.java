package dev.paysaga.cli.doctor;

import dev.paysaga.cli.doctor.domain.Finding;
import dev.paysaga.cli.doctor.domain.Finding.Level;
import dev.paysaga.cli.processes.StackFailure;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Runs checks concurrently, and prints their findings. A check can have several parts, such as one per service. */
final class Report {

    private record Part(String subject, FutureTask<List<Finding>> task) {}

    private final Map<String, List<Part>> checks = new LinkedHashMap<>();

    private final UnaryOperator<String> commands;

    /** @param commands adapts the commands in a text to the place where the user types them */
    Report(UnaryOperator<String> commands) {
        this.commands = commands;
    }

    /** Starts a part of a check. {@code subject} names what it reads. */
    void addAll(String check, String subject, Callable<List<Finding>> part) {
        var task = new FutureTask<>(part);
        checks.computeIfAbsent(check, name -> new ArrayList<>()).add(new Part(subject, task));
        Thread.ofPlatform().daemon().start(task);
    }

    void add(String check, String subject, Callable<Finding> part) {
        addAll(check, subject, () -> List.of(part.call()));
    }

    /**
     * Prints a line for each warning and failure, and one for each check without any.
     *
     * @param limit for all checks together
     * @return the exit code
     */
    int print(Duration limit, PrintStream out) throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        boolean failed = false;
        for (var check : checks.entrySet()) {
            var found = new ArrayList<Finding>();
            for (Part part : check.getValue()) {
                found.addAll(await(part, deadline));
            }
            List<Finding> lines =
                    found.stream().filter(one -> one.level() != Level.OK).toList();
            if (lines.isEmpty() && !found.isEmpty()) {
                lines = List.of(
                        Finding.ok(found.stream().map(Finding::text).distinct().collect(Collectors.joining(" "))));
            }
            for (Finding line : lines) {
                failed |= line.level() == Level.FAILURE;
                // Errors of other programs can have line breaks and escape sequences.
                String text = commands.apply(line.text()).replaceAll("[\\s\\p{Cc}]+", " ");
                out.printf("%-8s %-14s %s%n", line.level().name().toLowerCase(Locale.ROOT), check.getKey(), text);
            }
        }
        return failed ? 1 : 0;
    }

    private static List<Finding> await(Part part, long deadline) throws InterruptedException {
        String cause;
        try {
            return part.task().get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            cause = "no response in time";
        } catch (ExecutionException e) {
            cause = e.getCause() instanceof StackFailure known ? known.getMessage() : String.valueOf(e.getCause());
        }
        return List.of(Finding.failure(
                "Cannot check " + part.subject() + " (" + cause + "). Fix that, and run this command again."));
    }
}
