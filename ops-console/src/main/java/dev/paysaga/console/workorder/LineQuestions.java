package dev.paysaga.console.workorder;

import static java.util.Objects.requireNonNullElse;

import dev.paysaga.console.action.ActionService;
import dev.paysaga.console.action.ActionService.Command;
import dev.paysaga.console.client.Operator;
import dev.paysaga.console.client.Reply;
import dev.paysaga.console.client.WorkOrderItem;
import dev.paysaga.console.finance.CandidateItem;
import dev.paysaga.console.finance.FinanceCalls;
import dev.paysaga.console.page.Pages;
import dev.paysaga.console.page.Query;
import dev.paysaga.console.page.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.View;
import tools.jackson.databind.json.JsonMapper;

/** Reads what a suspended line may be, and asks staff about it before they assign the line to an account. */
@Component
public record LineQuestions(FinanceCalls calls, ActionService actions, Pages pages, JsonMapper json) {

    /** @param problem why the answer was not recorded */
    public record Content(
            WorkOrderItem order,
            SuspendedLine line,
            DecisionForm form,
            @Nullable String problem) {}

    /** @param account for all that it has open; empty for what the line names or has the amount of */
    SuspendedLine read(WorkOrderItem order, String account) {
        if (!order.kind().equals("LINE_SUSPENDED")) {
            return SuspendedLine.NONE;
        }
        Reply<CandidateItem.Page> reply =
                calls.ask(path(order) + "/candidates" + new Query().with("account", account), CandidateItem.Page.class);
        CandidateItem.Page found = requireNonNullElse(reply.value(), CandidateItem.Page.NONE);
        return new SuspendedLine(reply.status() != HttpStatus.NOT_FOUND.value(), found);
    }

    /**
     * @param otherMoney what the operator has just ruled out
     * @return the page that asks; empty if no question is left
     */
    Optional<View> ask(UUID key, WorkOrderItem order, DecisionForm form, List<UUID> otherMoney) {
        if (!order.isOpen() || form.account().isEmpty()) {
            return Optional.empty();
        }
        String problem = otherMoney.isEmpty() ? null : ruleOut(key, order, form, otherMoney);
        SuspendedLine line = read(order, form.account());
        return line.questions(form.account()).isEmpty()
                ? Optional.empty()
                : Optional.of(pages.show("finance/unconfirmed", new Content(order, line, form, problem)));
    }

    private @Nullable String ruleOut(UUID key, WorkOrderItem order, DecisionForm form, List<UUID> ids) {
        String body = json.writeValueAsString(Map.of("ids", ids, "note", form.note()));
        String title = "Other money than " + Text.count(ids.size(), "open item") + " of " + form.account();
        return actions.execute(
                        new Command(key, "account", path(order) + "/other-money", body, order.id(), title, form.note()),
                        Operator.current())
                .problem();
    }

    static String path(WorkOrderItem order) {
        return "v1/statement-lines/" + order.aggregateId();
    }
}
