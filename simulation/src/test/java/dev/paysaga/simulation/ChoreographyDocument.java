package dev.paysaga.simulation;

import dev.paysaga.events.PaymentSaga;
import dev.paysaga.explorer.Cell;
import dev.paysaga.explorer.Choreography;
import dev.paysaga.explorer.Participant;
import dev.paysaga.explorer.Replay;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.avro.Schema;

/** Writes {@code docs/reference/choreography.md} from the decisions of the services: which service does what with which event. */
final class ChoreographyDocument {

    private static final PaymentWorld ONE = PaymentWorld.ofOneOrder();

    private static final List<ServiceRole> SERVICES = ServiceRole.all();

    private static final Set<String> TYPES = PaymentSaga.topics().stream()
            .flatMap(topic -> new PaymentSaga().schemasOf(topic).stream())
            .map(Schema::getName)
            .collect(Collectors.toUnmodifiableSet());

    private final StringBuilder text = new StringBuilder();

    private ChoreographyDocument() {}

    /** The document. */
    static String text() {
        var document = new ChoreographyDocument();
        document.write();
        return document.text.toString();
    }

    private void write() {
        text.append("""
                # Choreography

                Which service handles which event, and what it does. Generated from the decisions of the services; a stale copy
                fails the build.

                ## Topics, events and consumers

                | topic | event | handled by |
                | --- | --- | --- |
                """);
        new TreeSet<>(PaymentSaga.topics()).forEach(this::topic);
        text.append("""

                ## How to read the tables

                Each service has a table with its events as rows and its states as columns. A cell shows the new state, if it
                changes, and the published events.

                | cell | meaning |
                | --- | --- |
                | `CANCELING, OrderCanceled` | the state becomes CANCELING, and OrderCanceled is published |
                | `StockCommitted` | the state stays the same, and StockCommitted is published |
                | `–` | the event changes nothing |
                | `–; or PAID, OrderPaid` | one of the two, depending on details of the state: an order is paid when both StockCommitted and PaymentCaptured have arrived |
                | empty | impossible; if such an event arrives, it is parked |
                """);
        for (Participant participant : SERVICES) {
            part(participant, Coverage.ofWallets().cells());
        }
        text.append("""

                ## Card orders

                The tables above are for wallet orders. These show what the simulation of CARD and CHECKOUT orders reaches; an empty
                cell was not reached. Only CHECKOUT orders get PaymentProcessing and the state PROCESSING. Most card events are published
                by account's worker, after a response or snapshot of the provider.
                """);
        Map<Cell, Set<String>> cells = Coverage.ofCards().cells();
        for (Participant participant : SERVICES.subList(0, 3)) {
            text.append("\n### Card orders at ").append(participant.name()).append('\n');
            table(
                    participant,
                    cells,
                    cell -> !isOfARefund(cell)
                            && (isEvent(cell.event()) || cell.participant().equals(OrderRole.NAME)));
            table(participant, cells, ChoreographyDocument::isOfARefund);
        }
        text.append("""

                ## Scenarios

                Each diagram shows one possible order of events. The simulation checks all of them.
                """);
        scenarios().forEach(this::scenario);
    }

    private void topic(String topic) {
        for (Schema schema : new PaymentSaga().schemasOf(topic)) {
            String consumers = SERVICES.stream()
                    .filter(service -> service.received(topic).contains(schema.getName()))
                    .map(ServiceRole::name)
                    .sorted()
                    .collect(Collectors.joining(", "));
            text.append("| `%s` | %s | %s |\n"
                    .formatted(topic, schema.getName(), consumers.isEmpty() ? "other systems" : consumers));
        }
    }

    private void part(Participant participant, Map<Cell, Set<String>> cells) {
        text.append("\n## Events handled by ").append(participant.name()).append("\n");
        table(participant, cells, cell -> isEvent(cell.event()) && !isOfARefund(cell));
        table(participant, cells, cell -> isEvent(cell.event()) && isOfARefund(cell));
        if (cells.keySet().stream().anyMatch(cell -> isCommandTo(participant, cell))) {
            text.append("\n### Requests and time-outs of ")
                    .append(participant.name())
                    .append("\n");
            text.append("""

                    What happens without an event: merchants' requests, timeouts, retries, operators' decisions. An empty cell
                    means refused or not due.
                    """);
            table(participant, cells, cell -> isCommandTo(participant, cell));
        }
    }

    private static boolean isCommandTo(Participant participant, Cell cell) {
        return cell.participant().equals(participant.name()) && !isEvent(cell.event());
    }

    private static boolean isEvent(String type) {
        return TYPES.contains(type);
    }

    /** For some events the state of a refund counts, not that of the order. */
    private static boolean isOfARefund(Cell cell) {
        return cell.state().startsWith("refund ");
    }

    private void table(Participant participant, Map<Cell, Set<String>> cells, Predicate<Cell> shown) {
        List<Cell> rows = cells.keySet().stream()
                .filter(cell -> cell.participant().equals(participant.name()))
                .filter(shown)
                .toList();
        if (rows.isEmpty()) {
            return;
        }
        Set<String> events = rows.stream().map(Cell::event).collect(Collectors.toCollection(TreeSet::new));
        Set<String> states = rows.stream().map(Cell::state).collect(Collectors.toCollection(TreeSet::new));
        text.append("\n| | ").append(String.join(" | ", states)).append(" |\n|");
        text.append(" --- |".repeat(states.size() + 1)).append('\n');
        for (String event : events) {
            text.append("| **").append(event).append("** |");
            for (String state : states) {
                Set<String> outcomes = cells.getOrDefault(new Cell(participant.name(), state, event), Set.of());
                text.append(' ')
                        .append(outcomes.stream()
                                .map(outcome -> outcome.isEmpty() ? "–" : outcome)
                                .collect(Collectors.joining("; or ")))
                        .append(" |");
            }
            text.append('\n');
        }
    }

    // ---- scenarios ----

    private record Scenario(PaymentWorld world, String trace) {}

    private static Map<String, Scenario> scenarios() {
        var scenarios = new LinkedHashMap<String, Scenario>();
        scenarios.put("Paid", new Scenario(ONE, PAID));
        scenarios.put("Out of stock", new Scenario(ONE.units(0), """
                client places the order
                inventory <- OrderPlaced
                order <- StockRejected
                inventory <- OrderCanceled
                account <- OrderCanceled
                order <- StockReleased
                order <- PaymentVoided
                """));
        scenarios.put("Not enough money", new Scenario(ONE.wallet(0), """
                client places the order
                inventory <- OrderPlaced
                order <- StockReserved
                account <- StockReserved
                order <- PaymentDeclined
                inventory <- PaymentDeclined
                inventory <- OrderCanceled
                account <- OrderCanceled
                order <- StockReleased
                order <- StockReleased
                order <- PaymentVoided
                """));
        scenarios.put("Canceled while account holds the money", new Scenario(ONE.canceled(), """
                client places the order
                inventory <- OrderPlaced
                order <- StockReserved
                merchant cancels
                account <- StockReserved
                order <- PaymentAuthorized
                account <- OrderCanceled
                inventory <- OrderCanceled
                order <- PaymentVoided
                order <- StockReleased
                """));
        scenarios.put("The cancellation arrives before the order", new Scenario(ONE, """
                client places the order
                time-out
                inventory <- OrderCanceled
                account <- OrderCanceled
                inventory <- OrderPlaced
                order <- StockReleased
                order <- PaymentVoided
                order <- StockRejected
                """));
        scenarios.put("Refunded with restock", new Scenario(ONE.refunds(1).restocked(), PAID + """
                merchant refunds 2 with restock
                account <- RefundRequested
                order <- RefundCompleted
                inventory <- RefundCompleted
                """));
        scenarios.put("Refund to a blocked account", new Scenario(ONE.refunds(1).blocked(), PAID + """
                merchant refunds 2
                the payer's account is blocked
                account <- RefundRequested
                refund 1 is retried
                refund 1 is retried
                order <- RefundSuspended
                operator resolves REFUND_SUSPENDED with PAY_OUT
                order <- RefundCompleted
                inventory <- RefundCompleted
                """));
        scenarios.put(
                "Paid by card, with the capture's response lost",
                new Scenario(PaymentWorld.ofOneCardOrder().providerFaults(1), """
                client places the order
                inventory <- OrderPlaced
                order <- StockReserved
                account <- StockReserved
                worker takes a turn
                provider responds
                order <- PaymentActionRequired
                payer pays
                worker takes a turn
                order <- PaymentAuthorized
                account <- CaptureRequested
                worker takes a turn
                the response is lost
                worker takes a turn
                order <- PaymentCaptured
                inventory <- OrderConfirmed
                account <- OrderConfirmed
                order <- StockCommitted
                """));
        return scenarios;
    }

    private static final String PAID = """
            client places the order
            inventory <- OrderPlaced
            order <- StockReserved
            account <- StockReserved
            order <- PaymentAuthorized
            inventory <- OrderConfirmed
            account <- OrderConfirmed
            order <- StockCommitted
            order <- PaymentCaptured
            """;

    private void scenario(String title, Scenario scenario) {
        Choreography world = scenario.world().choreography();
        var replay = Replay.of(world);
        List<String> moves = scenario.trace().lines().map(String::strip).toList();
        text.append("\n### ").append(title).append("\n\n```mermaid\nsequenceDiagram\n");
        SERVICES.forEach(participant ->
                text.append("    participant ").append(participant.name()).append('\n'));
        Set<String> announced = new TreeSet<>();
        for (String move : moves) {
            replay.mustPlay(move);
            arrow(move, world);
            var now = new TreeSet<>(NotificationRole.told(replay.view().local(0, NotificationRole.NAME)));
            now.removeAll(announced);
            now.forEach(outcome -> text.append("    order ->> notification: ")
                    .append(outcome.replaceAll("/.*", ""))
                    .append('\n'));
            announced.addAll(now);
        }
        replay.mustHold();
        text.append("```\n\nAt the end: ").append(atTheEnd(replay)).append(".\n");
    }

    private void arrow(String move, Choreography world) {
        int arrow = move.indexOf(" <- ");
        if (arrow < 0) {
            world.commands().stream()
                    .filter(command -> command.name().equals(move))
                    .forEach(command -> text.append("    Note over %s: %s\n".formatted(command.participant(), move)));
        } else {
            String event = move.substring(arrow + 4);
            text.append("    ")
                    .append(owner(event))
                    .append(" ->> ")
                    .append(move, 0, arrow)
                    .append(": ")
                    .append(event)
                    .append('\n');
        }
    }

    private static String owner(String event) {
        return PaymentSaga.topics().stream()
                .filter(topic -> new PaymentSaga()
                        .schemasOf(topic).stream()
                                .anyMatch(schema -> schema.getName().equals(event)))
                .map(topic -> topic.substring(0, topic.indexOf('.')))
                .findFirst()
                .orElseThrow();
    }

    private static String atTheEnd(Replay replay) {
        var states = new ArrayList<String>();
        for (Participant participant : SERVICES.subList(0, 3)) {
            states.add(
                    participant.name() + " " + participant.label(replay.view().local(0, participant.name())));
        }
        return String.join(", ", states);
    }
}
