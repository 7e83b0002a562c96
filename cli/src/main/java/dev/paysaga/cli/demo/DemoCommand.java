package dev.paysaga.cli.demo;

import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.control.EntryPoints;
import dev.paysaga.cli.control.StatusTable;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.embedded.Stack;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "demo",
        description = "Starts the stack and the sample shop, then runs order scenarios, including crashes.")
public final class DemoCommand extends PaysagaCommand {

    /** The two that are left out catch up from Kafka when they start. */
    private static final Map<String, Integer> FOR_FIRST_ORDER = Map.of("notification", 0, Databases.CONSOLE, 0);

    private static final Map<String, Integer> EVERYTHING = Map.of(Stack.SHOP, 1);

    @Option(names = "--once", description = "Stop the stack afterwards. Exit 0 only if all scenarios succeeded.")
    private boolean once;

    @Option(names = "--verbose", description = "Print the events of every scenario, not only those of the first.")
    private boolean verbose;

    @Option(
            names = "--against",
            defaultValue = "embedded",
            paramLabel = "embedded|compose",
            description =
                    "Use the embedded stack, starting it if necessary, or the running containers of docker compose.")
    private Backend against = Backend.EMBEDDED;

    @Override
    public Integer call() {
        return against == Backend.COMPOSE ? playInContainers() : playEmbedded();
    }

    private int playInContainers() {
        if (once) {
            throw usageError("--once works with the embedded stack only");
        }
        PaymentSystem system = compose();
        long begin = System.nanoTime();
        boolean good = play(system, () -> {});
        EntryPoints.print(system, Terminal.OUT);
        Terminal.OUT.print(ending(good, secondsSince(begin)));
        return good ? 0 : 1;
    }

    /** Records no class archives: that slows every start, and a killed process loses its recording. */
    private int playEmbedded() {
        long begin = System.nanoTime();
        Stack stack = stack();
        boolean good;
        try {
            Terminal.OUT.println("Starting ...");
            stack.checkPorts(EVERYTHING);
            stack.useDemoDeadlines();
            stack.up(FOR_FIRST_ORDER);
            good = play(stack, () -> {
                Terminal.OUT.printf("%nStarting notification-service, the console and the shop ...%n");
                stack.up(EVERYTHING);
                Terminal.OUT.printf("The stack is up after %.1f s.%n", secondsSince(begin));
            });
        } finally {
            if (once) {
                stack.down();
            }
        }
        if (!once) {
            stack.prepareGuest();
            EntryPoints.print(stack, Terminal.OUT);
        }
        Terminal.OUT.print(ending(good, secondsSince(begin)));
        return good ? 0 : 1;
    }

    private boolean play(PaymentSystem system, Runnable afterFirstOrder) {
        boolean good = Demo.play(system, Terminal.OUT, verbose, afterFirstOrder);
        Terminal.OUT.println();
        StatusTable.print(system.states(), Terminal.OUT);
        return good;
    }

    /** The last lines: the verdict and the next command. */
    String ending(boolean good, double seconds) {
        String verdict = good
                ? "All is well after %.1f s.".formatted(seconds)
                : "NOT WELL after %.1f s. See the failures above, and a service's log with: %s"
                        .formatted(seconds, Layout.command("logs order"));
        return "%n%s%n%s%n".formatted(verdict, once ? howToStart() : howToStop(against));
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
