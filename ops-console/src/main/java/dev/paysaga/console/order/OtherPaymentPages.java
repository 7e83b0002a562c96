package dev.paysaga.console.order;

import dev.paysaga.console.action.ActionService;
import dev.paysaga.console.action.ActionService.Command;
import dev.paysaga.console.action.RecordedAction;
import dev.paysaga.console.client.Operator;
import dev.paysaga.console.page.Pages;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.View;
import org.springframework.web.servlet.view.RedirectView;

/** Records that an order's reference was paid in another way, such as by bank transfer. */
@Controller
@RequestMapping("/orders/{id}/paid-another-way")
public class OtherPaymentPages {

    private final Pages pages;
    private final ActionService actions;
    private final OrderReader orders;

    OtherPaymentPages(Pages pages, ActionService actions, OrderReader orders) {
        this.pages = pages;
        this.actions = actions;
        this.orders = orders;
    }

    public record Content(UUID id, OrderItem order) {}

    @GetMapping
    View form(@PathVariable UUID id) {
        return pages.show("otherPayment", new Content(id, orders.order(id)));
    }

    /**
     * Accepted does not mean recorded, since the payer may be paying the page. So this leads to a page that follows the outcome.
     *
     * @param workOrder of the bank line on whose page the operator started
     */
    @PostMapping
    @PreAuthorize("hasAuthority('" + Operator.ACT + "')")
    View record(
            @PathVariable UUID id,
            @RequestParam UUID key,
            @RequestParam(defaultValue = "") String note,
            @RequestParam(required = false) @Nullable UUID workOrder) {
        OrderItem order = orders.order(id);
        var command = new Command(
                key,
                "order",
                "v1/orders/" + id + "/paid-another-way",
                "",
                id,
                "Record " + order.number() + " as paid in another way",
                note);
        boolean accepted = actions.execute(command, Operator.current()).outcome() == RecordedAction.Outcome.DONE;
        UUID shown = accepted
                ? orders.otherPayment(order.merchant(), order.number())
                        .map(OrderSummary::orderId)
                        .orElse(id)
                : id;
        return new RedirectView(
                (workOrder == null ? "/orders/" + shown : "/work-orders/account/" + workOrder)
                        + (accepted ? "" : "?done=" + key),
                true);
    }
}
