package dev.paysaga.cli.command;

import dev.paysaga.cli.processes.StackFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Unmatched;

/** Takes the place of a command that the command line's container does not have. */
@Command(description = "Needs a JDK, and does not run in this container.")
public final class NeedsJdkCommand implements Callable<Integer> {

    private final String usage;

    @Unmatched
    @SuppressWarnings("unused") // accepts any arguments
    private List<String> arguments = new ArrayList<>();

    /** @param usage the arguments of {@code ./paysaga} on the host */
    public NeedsJdkCommand(String usage) {
        this.usage = usage;
    }

    @Override
    public Integer call() {
        throw new StackFailure("This command controls processes, which this container cannot do."
                + " Install a JDK 21 or newer and Maven, and run: ./paysaga " + usage
                + System.lineSeparator()
                + "With Docker alone, try an outage with: docker compose kill account; docker compose start account");
    }
}
