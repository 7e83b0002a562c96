package dev.paysaga.cli.control;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.processes.InFlight;
import dev.paysaga.cli.processes.PaymentSystem;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "status", description = "Lists all processes and the events in flight.")
public final class StatusCommand extends PaysagaCommand {

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    @Override
    public Integer call() {
        PaymentSystem system = system();
        List<PaymentSystem.State> states = system.states();
        boolean allReady = states.stream().allMatch(PaymentSystem.State::isReady);
        if (json) {
            ObjectNode root = asJson(states, allReady, system.inFlight().pending());
            Terminal.OUT.println(root.toPrettyString());
            return 0;
        }
        StatusTable.print(states, Terminal.OUT);
        if (allReady) {
            InFlight.Pending pending = system.inFlight().pending();
            Terminal.OUT.println(pending.none() ? "  no event is in flight" : "  in flight: " + pending);
        }
        return 0;
    }

    private static ObjectNode asJson(List<PaymentSystem.State> states, boolean allReady, InFlight.Pending pending) {
        var json = new ObjectMapper();
        ObjectNode root = json.createObjectNode();
        root.put("quiet", allReady && pending.none());
        root.set("pending", json.valueToTree(pending));
        root.set("processes", json.valueToTree(states));
        root.put(
                "rssBytes",
                states.stream().mapToLong(PaymentSystem.State::rssBytes).sum());
        return root;
    }
}
