package dev.paysaga.console.pages;

import dev.paysaga.console.ActionService.Command;
import dev.paysaga.console.BatchService;
import dev.paysaga.console.Operator;
import dev.paysaga.console.client.ServiceClient;
import dev.paysaga.console.client.WorkOrderItem;
import dev.paysaga.console.domain.PlannedTransfer;
import dev.paysaga.console.domain.WorkOrderActions;
import dev.paysaga.console.domain.WorkOrderActions.Input;
import dev.paysaga.console.domain.WorkOrderActions.Option;
import dev.paysaga.console.pages.MergedList.Row;
import dev.paysaga.console.pages.Selection.Choice;
import dev.paysaga.console.pages.Selection.Item;
import dev.paysaga.console.pages.Selection.Ticked;
import dev.paysaga.events.Amounts;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.View;
import tools.jackson.databind.json.JsonMapper;

/** One decision about several work orders. */
@Controller
@RequestMapping("/work-orders/several")
public class SeveralWorkOrders {

    private final Pages pages;
    private final ServiceClient services;
    private final BatchService batches;
    private final TransferPlanner planner;
    private final JsonMapper json;

    SeveralWorkOrders(
            Pages pages, ServiceClient services, BatchService batches, TransferPlanner planner, JsonMapper json) {
        this.pages = pages;
        this.services = services;
        this.batches = batches;
        this.planner = planner;
        this.json = json;
    }

    @GetMapping
    View show(@RequestParam(required = false) @Nullable List<String> row) {
        List<Ticked> ticked = Ticked.parse(row);
        return pages.show("selection", selection(ticked.size(), open(ticked)));
    }

    @PostMapping
    @PreAuthorize("hasAuthority('" + Operator.ACT + "')")
    View decide(
            @RequestParam List<String> row,
            @RequestParam UUID batch,
            @RequestParam String action,
            @RequestParam(defaultValue = "") String note,
            @RequestParam(defaultValue = "") String confirm,
            @RequestParam(defaultValue = "") String confirmed) {
        if (batches.isKnown(batch)) {
            return BatchPages.redirect(batch);
        }
        List<Ticked> ticked = Ticked.parse(row);
        List<Row<WorkOrderItem>> orders = open(ticked);
        Selection selection = selection(ticked.size(), orders);
        Choice choice = selection.choice(action);
        if (choice == null) {
            return refuse(selection, "Nothing was done. This action does not fit these work orders any more.");
        }
        Option option =
                WorkOrderActions.find(orders.getFirst().item().kind(), action).orElseThrow();
        var transfers = new LinkedHashMap<Row<WorkOrderItem>, PlannedTransfer>();
        if (option.movesMoney()) {
            String refusal = sumRefusal(confirm, orders);
            if (refusal != null) {
                return refuse(selection, "Nothing was done. " + refusal);
            }
            orders.forEach(order -> transfers.put(order, planner.outOfSuspense(order.item(), option, "")));
            List<PlannedTransfer> planned = List.copyOf(transfers.values());
            if (!confirmed.equals(Confirmation.digest(planned))) {
                return review(selection, choice, note, planned);
            }
        }
        List<Command> commands = orders.stream()
                .map(order -> command(batch, order, choice, note.strip(), transfers.get(order)))
                .toList();
        batches.start(batch, commands, Operator.current());
        return BatchPages.redirect(batch);
    }

    private static @Nullable String sumRefusal(String typed, List<Row<WorkOrderItem>> orders) {
        String currency = Objects.requireNonNull(currency(orders));
        BigInteger sum = sum(orders);
        try {
            return BigInteger.valueOf(Amounts.parse(typed, currency)).equals(sum)
                    ? null
                    : "To confirm, type the sum: " + Amounts.format(sum, currency) + ".";
        } catch (NumberFormatException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private View review(Selection selection, Choice choice, String note, List<PlannedTransfer> transfers) {
        List<String> rows =
                selection.items().stream().map(item -> item.ticked().toString()).toList();
        Map<String, List<String>> fields = Map.of(
                "row", rows,
                "batch", List.of(selection.batch().toString()),
                "action", List.of(choice.action()),
                "note", List.of(note),
                "confirm", List.of(Objects.requireNonNull(choice.confirm())));
        return pages.show(
                "confirmation",
                new Confirmation(choice.label(), transfers, selection.leftOut(), selection.address(), fields));
    }

    private View refuse(Selection selection, String why) {
        return pages.show(HttpStatus.BAD_REQUEST, "selection", selection.refused(why));
    }

    private Command command(
            UUID batch, Row<WorkOrderItem> row, Choice choice, String note, @Nullable PlannedTransfer transfer) {
        WorkOrderItem order = row.item();
        var body = new LinkedHashMap<String, Object>();
        body.put("action", choice.action());
        if (!note.isEmpty()) {
            body.put("note", note);
        }
        if (choice.confirm() != null) {
            body.put("amount", Objects.requireNonNull(order.amount()));
        }
        return new Ticked(row.service(), order.id())
                .command(
                        batch,
                        "v1/work-orders/" + order.id() + "/resolution",
                        json.writeValueAsString(body),
                        choice.label() + ": " + order.kind() + (transfer == null ? "" : ", " + transfer),
                        note.isEmpty() ? null : note);
    }

    /** The work orders that still wait, as their services know them now. */
    private List<Row<WorkOrderItem>> open(List<Ticked> ticked) {
        return Ticked.read(ticked, services, "v1/work-orders/", WorkOrderItem.class).stream()
                .filter(row -> row.item().isOpen())
                .toList();
    }

    private static Selection selection(int ticked, List<Row<WorkOrderItem>> orders) {
        int leftOut = ticked - orders.size();
        return new Selection(
                "Decide about several work orders",
                "/work-orders/several",
                orders.stream()
                        .map(row -> new Item(
                                new Ticked(row.service(), row.item().id()),
                                Text.words(row.item().kind()),
                                row.item().detail(),
                                money(row.item())))
                        .toList(),
                leftOut == 0
                        ? null
                        : Text.count(leftOut, "ticked work order")
                                + " left out: resolved by now, or the service does not answer.",
                choices(orders),
                UUID.randomUUID(),
                null);
    }

    /** Actions that mean the same for all of them, and need nothing but a note and a confirmation. */
    private static List<Choice> choices(List<Row<WorkOrderItem>> orders) {
        return orders.stream()
                .findFirst()
                .map(first -> WorkOrderActions.of(first.item().kind()).stream()
                        .filter(option -> option.input() == Input.NONE || option.input() == Input.CONFIRMED_AMOUNT)
                        .filter(option -> orders.stream()
                                .allMatch(row ->
                                        WorkOrderActions.of(row.item().kind()).contains(option)))
                        .filter(option -> !option.input().confirmsAmount() || currency(orders) != null)
                        .map(option -> choice(option, orders))
                        .toList())
                .orElse(List.of());
    }

    private static Choice choice(Option option, List<Row<WorkOrderItem>> orders) {
        String currency = currency(orders);
        return new Choice(
                option.action(),
                option.label(),
                option.effect(),
                option.input().confirmsAmount() && currency != null ? Amounts.format(sum(orders), currency) : null);
    }

    /** The currency of all of them; null if there are several or none. */
    private static @Nullable String currency(List<Row<WorkOrderItem>> orders) {
        var currencies = new TreeSet<String>();
        for (Row<WorkOrderItem> row : orders) {
            String currency = row.item().currency();
            if (currency == null || row.item().amount() == null) {
                return null;
            }
            currencies.add(currency);
        }
        return currencies.size() == 1 ? currencies.first() : null;
    }

    private static BigInteger sum(List<Row<WorkOrderItem>> orders) {
        return orders.stream()
                .map(row ->
                        BigInteger.valueOf(Objects.requireNonNullElse(row.item().amount(), 0L)))
                .reduce(BigInteger.ZERO, BigInteger::add);
    }

    private static @Nullable String money(WorkOrderItem order) {
        return order.amount() == null || order.currency() == null
                ? null
                : Amounts.format(order.amount(), order.currency());
    }
}
