package dev.paysaga.cli.control;

import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.processes.PaymentSystem;
import java.util.List;
import picocli.CommandLine.Command;

@Command(name = "console", description = "Prints a link that opens the web console, signed in.")
public final class ConsoleCommand extends PaysagaCommand {

    @Override
    public Integer call() {
        Terminal.OUT.println(address(system()));
        return 0;
    }

    /** The token is in the fragment, which browsers do not send to servers. */
    static String address(PaymentSystem system) {
        return "http://127.0.0.1:" + system.ports().of("console").number() + "/sign-in#token="
                + system.secrets().token("operator", null, List.of("ops"));
    }
}
