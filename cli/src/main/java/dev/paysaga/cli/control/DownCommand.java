package dev.paysaga.cli.control;

import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.processes.embedded.Stack;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "down", description = "Stops all processes. Data is kept.")
public final class DownCommand extends PaysagaCommand {

    @Option(names = "--volumes", description = "On a server: delete all data, too. Asks for the domain.")
    private boolean volumes;

    @Option(names = "--domain", paramLabel = "DOMAIN", description = "With --volumes: confirms the deletion.")
    private @Nullable String domain;

    @Override
    public Integer call() {
        if (volumes || domain != null) {
            throw usageError("--volumes is for a server. To delete the data of the local stack, use: up --fresh");
        }
        Stack stack = stack();
        if (stack.isRunning()) {
            Terminal.OUT.println("Stopping the local stack ...");
            stack.down();
            Terminal.OUT.println(howToStart());
        } else {
            // Still resets what lasts until the next down.
            stack.down();
            Terminal.OUT.println("The local stack is not running."
                    + (system() instanceof Stack ? "" : " To stop the containers, run: docker compose down"));
        }
        return 0;
    }
}
