package dev.paysaga.console.pages;

import dev.paysaga.console.ActionService;
import dev.paysaga.console.ActionService.Command;
import dev.paysaga.console.Operator;
import dev.paysaga.console.client.OrderItem;
import dev.paysaga.console.client.Reply;
import dev.paysaga.console.client.ServiceClient;
import dev.paysaga.console.domain.OrderAction;
import dev.paysaga.console.store.ActionStore;
import dev.paysaga.console.store.RecordedAction;
import dev.paysaga.console.store.RecordedAction.Outcome;
import dev.paysaga.saga.web.Problem;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.View;
import org.springframework.web.servlet.view.RedirectView;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The steps around every button: read what it is about, execute its command, and show the outcome. */
@Component
public final class ActionFlow {

    private final ServiceClient services;
    private final ActionService actions;
    private final ActionStore log;

    ActionFlow(ServiceClient services, ActionService actions, ActionStore log) {
        this.services = services;
        this.actions = actions;
        this.log = log;
    }

    /** The actions about one target; {@code done} is the one that has just been taken, or null. */
    public record History(
            List<RecordedAction> actions, @Nullable RecordedAction done) {}

    /** @throws Problem if there is no such item, or its service is unavailable */
    <T> T find(String service, String path, Class<T> type) {
        if (!services.services().contains(service)) {
            throw Problem.notFound("The service " + service);
        }
        Reply<T> reply = services.get(service, path, type, Operator.current().token());
        if (reply.value() == null) {
            boolean absent = reply.status() == HttpStatus.NOT_FOUND.value();
            throw Problem.of(
                    absent ? HttpStatus.NOT_FOUND : HttpStatus.SERVICE_UNAVAILABLE,
                    "item-unavailable",
                    service + ": " + reply.problem());
        }
        return reply.value();
    }

    /** @throws Problem if there is no such order, or order-service is unavailable */
    OrderItem order(UUID id) {
        JsonNode statement = find("order", "v1/statement?orderId=" + id + "&sections=orders,refunds", JsonNode.class);
        if (statement.path("orders").isEmpty()) {
            throw Problem.notFound("Order " + id);
        }
        return new OrderItem(
                statement.path("orders").path(0),
                statement.path("refunds").valueStream().toList());
    }

    /** As {@link #order}, for the check before a call. */
    OrderItem orderBeforeCall(UUID id) {
        try {
            return order(id);
        } catch (Problem problem) {
            if (problem.getStatusCode().is4xxClientError()) {
                throw problem;
            }
            throw Problem.of(
                    HttpStatus.SERVICE_UNAVAILABLE,
                    "item-unavailable",
                    "This request was not sent, because order-service is unavailable."
                            + " Reload this page to try again: the action takes effect at most once.");
        }
    }

    /** Whether a form with this key was submitted before. */
    boolean isKnown(UUID key) {
        return log.find(key).isPresent();
    }

    /** Executes the command once, and redirects to the page that shows its outcome. */
    View execute(Command command, String page) {
        return outcome(actions.execute(command, Operator.current()).id(), page);
    }

    /** For a form that was submitted again: repeats the recorded call if its outcome is unknown. */
    View repeat(UUID key, String page) {
        log.find(key).filter(action -> action.outcome() == Outcome.UNKNOWN).ifPresent(this::refuseOutdatedRefund);
        return outcome(actions.repeat(key, Operator.current()).id(), page);
    }

    /** For the button "Retry": leads back to the order for an action on one, and otherwise to the list of actions. */
    View retry(UUID key) {
        return repeat(
                key,
                log.find(key)
                        .filter(action -> action.path().startsWith("v1/orders/" + action.target() + "/"))
                        .map(action -> "/orders/" + action.target())
                        .orElse("/actions"));
    }

    /** @throws Problem for a refund that was not made, if another one was made since: that one may be its replacement */
    private void refuseOutdatedRefund(RecordedAction action) {
        UUID order = action.target();
        if (order == null || !action.path().equals("v1/orders/" + order + "/refunds")) {
            return;
        }
        String number =
                JsonMapper.shared().readTree(action.body()).path("refundNo").asString();
        if (!orderBeforeCall(order).numbers(OrderAction.REFUND).mayRetry(number)) {
            throw Problem.of(
                    HttpStatus.CONFLICT,
                    "order-changed",
                    "Nothing was sent. This refund was not made, and the order has had another refund since."
                            + " Check the order, and start a new refund if it is still due.");
        }
    }

    private static View outcome(UUID done, String page) {
        return new RedirectView(page + (page.contains("?") ? "&" : "?") + "done=" + done, true);
    }

    History history(UUID target, @Nullable UUID done) {
        return new History(
                log.list(null, target, null, MergedList.SIZE),
                done == null ? null : log.find(done).orElse(null));
    }
}
