package dev.paysaga.console.system;

import dev.paysaga.console.shared.SystemProperties;
import dev.paysaga.saga.web.Problem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.stereotype.Component;

/**
 * Kills and starts processes of the embedded stack, so that people can watch what happens to orders. Only {@code ./paysaga} sets the
 * program that does it. Nothing listens for such commands, so no other program on this machine can give them.
 */
@Component
@ConditionalOnProperty("paysaga.console.local-stack.command")
public final class LocalProcesses {

    private static final Logger log = LoggerFactory.getLogger(LocalProcesses.class);

    private static final int CONNECT_MILLIS = 300;

    /** A page waits this long for a process to be dead. */
    private static final int KILL_SECONDS = 20;

    /** Longer than a command waits for a process to start. */
    private static final Duration TIMEOUT = Duration.ofMinutes(15);

    private final Path program;
    private final SystemProperties.LocalStack stack;
    private final Map<String, Command> commands = new ConcurrentHashMap<>();

    LocalProcesses(SystemProperties properties) {
        this.stack = Objects.requireNonNull(properties.localStack());
        this.program = stack.command();
    }

    /** What can be done with a process. */
    public enum Action {
        KILL,
        START
    }

    /**
     * A process of the stack.
     *
     * @param pending what is being done with it; null if nothing is
     * @param problem why the last command failed; null if it did not
     */
    public record LocalProcess(
            String name,
            int port,
            boolean isRunning,
            @Nullable Action pending,
            @Nullable String problem) {}

    /** @param result why it failed; empty if it did not */
    private record Command(Action action, CompletableFuture<String> result) {}

    /** All processes but the console, which could not start itself again. */
    public List<LocalProcess> list() {
        return stack.ports().keySet().parallelStream()
                .sorted()
                .map(name -> state(name, stack.port(name)))
                .toList();
    }

    private LocalProcess state(String name, int port) {
        boolean isRunning = isListening(port);
        Command last = commands.get(name);
        if (last == null) {
            return new LocalProcess(name, port, isRunning, null, null);
        }
        String problem = last.result().getNow("");
        return new LocalProcess(
                name,
                port,
                isRunning,
                last.result().isDone() ? null : last.action(),
                problem.isEmpty() ? null : problem);
    }

    private static boolean isListening(int port) {
        try (var socket = new Socket()) {
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), CONNECT_MILLIS);
            return true;
        } catch (IOException refused) {
            return false;
        }
    }

    /** Kills a process and waits until it is dead, or begins to start it. Does nothing while another command for it runs. */
    public void execute(Action action, String name) {
        if (!stack.ports().containsKey(name)) {
            throw Problem.notFound("The process " + name);
        }
        Command command = commands.compute(
                name, (any, last) -> last == null || last.result().isDone() ? begin(action, name) : last);
        if (action == Action.KILL) {
            command.result()
                    .copy()
                    .completeOnTimeout("", KILL_SECONDS, TimeUnit.SECONDS)
                    .join();
        }
    }

    private Command begin(Action action, String name) {
        log.info("{} {}", action, name);
        return new Command(
                action,
                StackCommand.start(TIMEOUT, program.toString(), action.name().toLowerCase(Locale.ROOT), name));
    }
}
