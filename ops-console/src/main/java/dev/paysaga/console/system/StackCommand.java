package dev.paysaga.console.system;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.zeroturnaround.exec.ProcessExecutor;
import org.zeroturnaround.exec.ProcessResult;
import org.zeroturnaround.exec.StartedProcess;

/** Runs a command of the embedded stack in the background. */
final class StackCommand {

    private StackCommand() {}

    /**
     * The result is why the command failed; empty if it did not. The time limit, or completing the result, ends the command and its
     * descendants.
     */
    static CompletableFuture<String> start(Duration atMost, String... command) {
        try {
            StartedProcess started =
                    new ProcessExecutor(command).readOutput(true).start();
            var result = new CompletableFuture<String>();
            var unused = result.whenComplete((problem, failure) -> kill(started.getProcess()));
            Thread.ofVirtual().start(() -> result.complete(problem(started, atMost)));
            return result;
        } catch (IOException e) {
            return CompletableFuture.completedFuture(command[0] + " cannot be run: " + e.getMessage());
        }
    }

    private static String problem(StartedProcess started, Duration atMost) {
        try {
            ProcessResult ended = started.getFuture().get(atMost.toMillis(), TimeUnit.MILLISECONDS);
            return ended.getExitValue() == 0 ? "" : ended.outputUTF8().strip();
        } catch (TimeoutException e) {
            return "The command did not finish within " + atMost.toSeconds() + " s, and was ended.";
        } catch (ExecutionException | InterruptedException e) {
            return "Could not read the output of the command: " + e.getMessage();
        }
    }

    private static void kill(Process process) {
        if (process.isAlive()) {
            List<ProcessHandle> descendants = process.descendants().toList();
            process.toHandle().destroyForcibly();
            descendants.forEach(ProcessHandle::destroyForcibly);
        }
    }
}
