package dev.paysaga.console.workorder;

import dev.paysaga.console.action.ActionFlow;
import dev.paysaga.console.action.ActionService.Command;
import dev.paysaga.console.client.Operator;
import dev.paysaga.console.client.ProposalItem;
import dev.paysaga.console.client.ServiceClient;
import dev.paysaga.console.client.WorkOrderItem;
import dev.paysaga.console.page.Text;
import dev.paysaga.console.workorder.domain.WorkOrderActions;
import dev.paysaga.console.workorder.domain.WorkOrderActions.Counterparty;
import dev.paysaga.console.workorder.domain.WorkOrderActions.Option;
import dev.paysaga.events.Amounts;
import dev.paysaga.events.RefundKind;
import dev.paysaga.saga.web.Problem;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.View;
import tools.jackson.databind.json.JsonMapper;

/** Approves or rejects the proposal that a work order's page shows. */
@Controller
public class ProposalPages {

    private final ActionFlow flow;
    private final ServiceClient services;
    private final JsonMapper json;

    ProposalPages(ActionFlow flow, ServiceClient services, JsonMapper json) {
        this.flow = flow;
        this.services = services;
        this.json = json;
    }

    /** What an approval would execute, by label. */
    public static Map<String, String> facts(RefundCase story, ProposalItem proposal) {
        WorkOrderItem order = story.order();
        var facts = new LinkedHashMap<String, String>();
        ProposalItem.Decision decision = proposal.decision();
        if (decision == null) {
            return facts;
        }
        Option option = WorkOrderActions.of(order.kind(), order.refundNo()).stream()
                .filter(each -> each.action().equals(decision.action()))
                .findAny()
                .orElse(null);
        facts.put("Decision", option == null ? Text.words(decision.action()) : option.label());
        if (story.choosesRefund()) {
            putChoice(story, decision, facts);
        } else if (decision.amount() != null && decision.currency() != null) {
            facts.put("Excess amount", Amounts.format(decision.amount(), decision.currency()));
        } else {
            facts.put("Amount", Objects.requireNonNullElse(order.stake(), ""));
        }
        if (decision.account() != null) {
            facts.put("Account", decision.account());
        } else if (decision.side() != null) {
            facts.put("Account", "The order's " + decision.side().toLowerCase(Locale.ROOT));
        } else if (option != null && option.counterparty() == Counterparty.NAMED) {
            facts.put("Account", "Outside the ledger");
        }
        if (decision.note() != null) {
            facts.put("Proposer's note", decision.note());
        }
        return facts;
    }

    private static void putChoice(RefundCase story, ProposalItem.Decision decision, Map<String, String> facts) {
        String chosen = decision.refundNo() == null ? null : Text.capitalized(RefundKind.words(decision.refundNo()));
        if (decision.action().equals("RETRY")) {
            facts.put("Retry of", Objects.requireNonNullElse(chosen, "The only failed refund"));
        } else if (!decision.action().equals("RETURN")) {
            facts.put("Covers", chosen == null ? "All that is owed" : chosen + " only");
        }
        story.proposed(decision).ifPresent(amount -> facts.put("Amount", amount));
    }

    @PostMapping("/work-orders/{service}/{id}/{review:approval|rejection}")
    @PreAuthorize("hasAuthority('" + Operator.ACT + "')")
    View review(
            @PathVariable String service,
            @PathVariable UUID id,
            @PathVariable String review,
            @RequestParam UUID key,
            @RequestParam UUID proposalId,
            @RequestParam(defaultValue = "") String note) {
        if (review.equals("approval") && !Operator.current().mayApprove()) {
            throw Problem.of(
                    HttpStatus.FORBIDDEN, "forbidden", "Only an approver may approve a proposal. Nothing was done.");
        }
        String path = "v1/work-orders/" + id;
        WorkOrderItem order = services.find(service, path, WorkOrderItem.class);
        var body = new LinkedHashMap<String, Object>(Map.of("proposalId", proposalId));
        if (!note.isBlank()) {
            body.put("note", note.strip());
        }
        String title = (review.equals("approval") ? "Approve" : "Reject") + " a proposal: " + Text.words(order.kind());
        return flow.execute(
                new Command(key, service, path + "/" + review, json.writeValueAsString(body), id, title, note),
                "/work-orders/" + service + "/" + id);
    }
}
