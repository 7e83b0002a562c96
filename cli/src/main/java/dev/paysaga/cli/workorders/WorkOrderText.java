package dev.paysaga.cli.workorders;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.events.Amounts;
import dev.paysaga.events.WorkOrderKind;
import java.io.PrintStream;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A work order for the terminal. */
final class WorkOrderText {

    private WorkOrderText() {}

    static boolean awaitsApproval(JsonNode order) {
        return order.at("/proposal/status").asText().equals("PENDING");
    }

    static boolean is(WorkOrderKind kind, JsonNode order) {
        return order.path("kind").asText().equals(kind.name());
    }

    static String row(JsonNode order) {
        return "%s  %-10.10s  %-25s %18s  %s"
                .formatted(
                        order.path("id").asText(),
                        order.path("openedAt").asText(""),
                        order.path("kind").asText(),
                        money(order),
                        awaitsApproval(order)
                                ? "awaits approval"
                                : order.path("merchantId").asText(""))
                .stripTrailing();
    }

    static void print(JsonNode order, PrintStream out) {
        WorkOrderKind kind = WorkOrderKind.of(order.path("kind").asText());
        JsonNode proposal = order.path("proposal");
        JsonNode decision = proposal.path("decision");
        fact("Work order", join(order, "id", "kind", "status"), out);
        String chosen = awaitsApproval(order) ? join(decision, "refundNo") : join(order, "refundNo");
        if (kind == WorkOrderKind.REFUND_OWED && !chosen.isEmpty()) {
            // The detail tells the operator to pay the total of all failed refunds.
            fact("Order", join(order.path("subject"), "outTradeNo", "orderId"), out);
            fact("Covers", "only what is owed for refund " + chosen, out);
        } else {
            fact("Detail", join(order, "detail"), out);
        }
        fact("Retry of", kind == WorkOrderKind.REFUND_UNCLEAR ? chosen : "", out);
        fact("Amount", money(order), out);
        fact("Resolution", join(order, "action", "actor", "note"), out);
        if (kind != null && !order.hasNonNull("action") && !awaitsApproval(order)) {
            fact("Actions", kind.actions().toString().replaceAll("[\\[\\]]", ""), out);
        }
        fact("Proposal", join(proposal, "id", "status", "reviewer"), out);
        fact("Proposed by", join(proposal, "proposer", "proposedAt"), out);
        fact("Decision", join(decision, "action", "account", "side"), out);
        if (decision.path("action").asText().equals("PAY_OUT") && !decision.hasNonNull("account")) {
            fact("Account", "outside the ledger", out);
        }
        if (kind == WorkOrderKind.REFUND_UNCLEAR && decision.hasNonNull("amount")) {
            String currency = order.at("/subject/currency").asText();
            fact("Retried part", Amounts.format(decision.path("amount").asLong(), currency), out);
        } else {
            fact("Excess amount", money(decision), out);
        }
        fact("Note", join(decision, "note"), out);
        fact("Void", join(proposal, "voidReason"), out);
    }

    private static String join(JsonNode owner, String... members) {
        return Stream.of(members)
                .filter(owner::hasNonNull)
                .map(member -> owner.path(member).asText())
                .collect(Collectors.joining(", "));
    }

    private static String money(JsonNode owner) {
        return owner.hasNonNull("amount") && owner.hasNonNull("currency")
                ? Amounts.format(
                        owner.path("amount").asLong(), owner.path("currency").asText())
                : "";
    }

    private static void fact(String label, String value, PrintStream out) {
        if (!value.isEmpty()) {
            out.printf("%-14s %s%n", label, Terminal.plain(value));
        }
    }
}
