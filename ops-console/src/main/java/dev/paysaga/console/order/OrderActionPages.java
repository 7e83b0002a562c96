package dev.paysaga.console.order;

import dev.paysaga.console.action.ActionFlow;
import dev.paysaga.console.action.ActionService.Command;
import dev.paysaga.console.action.Confirmation;
import dev.paysaga.console.action.PlannedTransfer;
import dev.paysaga.console.client.Operator;
import dev.paysaga.console.order.OrderRows.Units;
import dev.paysaga.console.order.domain.OrderAction;
import dev.paysaga.console.order.domain.Retries;
import dev.paysaga.console.page.Pages;
import dev.paysaga.console.page.Text;
import dev.paysaga.events.Amounts;
import dev.paysaga.saga.Names;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.View;
import tools.jackson.databind.json.JsonMapper;

/** Cancels, captures and refunds an order for its merchant. order-service checks the money scope and records the operator. */
@Controller
@RequestMapping("/orders/{id}/{name:cancel|capture|refund}")
public class OrderActionPages {

    private final Pages pages;
    private final ActionFlow flow;
    private final OrderReader orders;

    OrderActionPages(Pages pages, ActionFlow flow, OrderReader orders) {
        this.pages = pages;
        this.flow = flow;
        this.orders = orders;
    }

    /**
     * The form.
     *
     * @param amount of a refund, as entered
     * @param purpose the value of the chosen {@link Retries.Choice}; empty for none
     * @param restock the quantities as entered, by field name
     * @param debitWarning the danger of refunding this order, if it was paid by a debit; null otherwise
     * @param problem why the form was refused; null if it was not
     */
    public record Content(
            UUID id,
            OrderItem order,
            OrderAction action,
            String amount,
            Retries retries,
            String purpose,
            Map<String, String> restock,
            String note,
            @Nullable String debitWarning,
            @Nullable String problem) {

        public boolean isPossible() {
            return order.actions().contains(action);
        }

        private Content refused(String why) {
            return new Content(
                    id,
                    order,
                    action,
                    amount,
                    retries,
                    purpose,
                    restock,
                    note,
                    debitWarning,
                    "Nothing was done. " + why);
        }
    }

    @GetMapping
    View form(@PathVariable UUID id, @PathVariable String name) {
        OrderItem order = orders.order(id);
        Retries retries = orders.retries(id, order);
        return pages.show(
                "orderAction",
                new Content(
                        id,
                        order,
                        action(name),
                        retries.needsChoice() ? "" : order.format(order.refundable()),
                        retries,
                        "",
                        Map.of(),
                        "",
                        debitWarning(id, order, name),
                        null));
    }

    @PostMapping
    @PreAuthorize("hasAuthority('" + Operator.ACT + "')")
    View execute(
            @PathVariable UUID id,
            @PathVariable String name,
            @RequestParam UUID key,
            @RequestParam String number,
            @RequestParam(required = false) @Nullable Long returning,
            @RequestParam(defaultValue = "") String amount,
            @RequestParam(defaultValue = "") String purpose,
            @RequestParam(defaultValue = "") String note,
            @RequestParam(defaultValue = "") String confirmed,
            @RequestParam Map<String, String> fields) {
        // Read the order first: if an earlier click has changed it, that click is recorded by then.
        OrderItem order = orders.orderBeforeCall(id);
        if (flow.isKnown(key)) {
            return flow.repeat(key, "/orders/" + id);
        }
        fields.keySet().removeIf(field -> !field.startsWith("restock-"));
        var form = new Content(
                id,
                order,
                action(name),
                amount,
                orders.retries(id, order),
                purpose,
                fields,
                note,
                debitWarning(id, order, name),
                null);
        boolean repaidSince = returning != null && order.balance().returning() > returning;
        if (!form.isPossible()
                || repaidSince
                || !number.equals(order.numbers(form.action()).next())) {
            return pages.show(
                    HttpStatus.CONFLICT,
                    "orderAction",
                    form.refused("The order has changed since you opened this form. Check it again."));
        }
        return switch (form.action()) {
            case CANCEL -> send(form, key, "cancel", Map.of(), "Cancel order " + order.number());
            case CAPTURE ->
                send(
                        form,
                        key,
                        "captures",
                        Map.of("captureNo", number),
                        "Capture " + order.format(order.charged()) + " of order " + order.number());
            case REFUND -> refund(form, key, number, confirmed);
        };
    }

    private View refund(Content form, UUID key, String number, String confirmed) {
        OrderItem order = form.order();
        long amount;
        List<Units> restock;
        try {
            restock = restock(form);
            amount = Amounts.parse(form.amount(), order.currency());
        } catch (NumberFormatException e) {
            return pages.show(HttpStatus.BAD_REQUEST, "orderAction", form.refused(String.valueOf(e.getMessage())));
        }
        if (amount < 1 || amount > order.refundable()) {
            String range = order.format(1) + " to " + order.format(order.refundable());
            return pages.show(
                    HttpStatus.BAD_REQUEST, "orderAction", form.refused("Enter an amount from " + range + "."));
        }
        Retries.Choice choice = form.retries().choice(form.purpose()).orElse(null);
        String refusal = choice == null
                ? "Check the earlier refunds again, and choose what this refund is for."
                : form.retries().refusal(choice, amount);
        if (choice == null || refusal != null) {
            return pages.show(HttpStatus.BAD_REQUEST, "orderAction", form.refused(String.valueOf(refusal)));
        }
        String label =
                "Refund order " + order.number() + (restock.isEmpty() ? "" : " and restock " + Units.text(restock));
        var transfer = new PlannedTransfer(order.format(amount), order.payee(), order.payer());
        String purpose = form.retries().purpose(choice);
        if (!Confirmation.covers(confirmed, List.of(transfer), purpose)) {
            return pages.show(
                    "confirmation",
                    new Confirmation(
                            label, List.of(transfer), purpose, warnings(form, amount), fields(form, key, number)));
        }
        Map<String, Object> body = Map.of(
                "refundNo", number,
                "amount", amount,
                "restock", restock,
                "alreadyReturned", order.balance().returning(),
                "replaces", choice.replaces(amount));
        return send(form, key, "refunds", body, label + ": " + transfer + (purpose.isEmpty() ? "" : ". " + purpose));
    }

    /** What the confirmation of a refund sends back. */
    private static Map<String, List<String>> fields(Content form, UUID key, String number) {
        var fields = new HashMap<>(Map.of(
                "key", List.of(key.toString()),
                "number", List.of(number),
                "returning", List.of(String.valueOf(form.order().balance().returning())),
                "amount", List.of(form.amount()),
                "purpose", List.of(form.purpose()),
                "note", List.of(form.note())));
        form.restock().forEach((field, quantity) -> fields.put(field, List.of(quantity)));
        return fields;
    }

    private @Nullable String warnings(Content form, long amount) {
        return Stream.of(form.retries().warning(), form.debitWarning(), approval(form, amount))
                .filter(Objects::nonNull)
                .reduce((first, second) -> first + " " + second)
                .orElse(null);
    }

    /** @throws NumberFormatException with a message for the user */
    private static List<Units> restock(Content form) {
        List<Units> left = form.order().restockable();
        var chosen = new ArrayList<Units>();
        for (int i = 0; i < left.size(); i++) {
            Units most = left.get(i);
            String typed = Names.normalized(form.restock().getOrDefault("restock-" + i, ""));
            if (typed.matches("0*")) {
                continue;
            }
            if (!typed.matches("[0-9]{1,18}") || Long.parseLong(typed) > most.quantity()) {
                throw new NumberFormatException(
                        "To restock " + most.sku() + ", enter a whole number from 0 to " + most.quantity() + ".");
            }
            chosen.add(new Units(most.sku(), Long.parseLong(typed)));
        }
        return chosen;
    }

    /** A bank returns a debit in full even if it was refunded (docs.stripe.com/payments/sepa-debit). */
    private @Nullable String debitWarning(UUID id, OrderItem order, String name) {
        Instant safe = action(name) == OrderAction.REFUND && order.isCard() ? orders.refundSafeAt(id) : null;
        if (safe == null) {
            return null;
        }
        String danger =
                "This order was paid by a debit. If the payer's bank returns it after you refund it, the payer has the money twice. ";
        return safe.isAfter(Instant.now())
                ? danger + "Wait until " + Text.time(safe) + " if you can. This refund is sent at once."
                : danger + "That has been unlikely since " + Text.time(safe) + ".";
    }

    /** Says when the refund becomes a proposal; null if it cannot. Only order-service knows the operator's sum. */
    private @Nullable String approval(Content form, long amount) {
        String waits = " a proposal: no money moves until a second person approves it.";
        OrderSummary summary = orders.summary(form.id());
        if (summary == null) {
            return "If this refund exceeds your approval limit, it becomes" + waits;
        }
        Long limit = summary.approvalLimit();
        if (limit == null) {
            return null;
        }
        return "You may decide " + form.order().format(limit) + " alone within 24 hours. "
                + (amount > limit
                        ? "This refund is above that, so it will become"
                        : "If this refund takes your total above that, it becomes")
                + waits;
    }

    private View send(Content form, UUID key, String resource, Map<String, Object> body, String title) {
        var command = new Command(
                key,
                "order",
                "v1/orders/" + form.id() + "/" + resource,
                body.isEmpty() ? "" : JsonMapper.shared().writeValueAsString(body),
                form.id(),
                title,
                form.note());
        return flow.execute(command, "/orders/" + form.id());
    }

    private static OrderAction action(String name) {
        return OrderAction.valueOf(name.toUpperCase(Locale.ROOT));
    }
}
