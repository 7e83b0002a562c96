package dev.paysaga.console.pages;

import dev.paysaga.console.ActionService;
import dev.paysaga.console.Operator;
import dev.paysaga.console.client.Reply;
import dev.paysaga.console.client.ServiceClient;
import dev.paysaga.console.client.WorkOrderItem;
import dev.paysaga.console.domain.PlannedTransfer;
import dev.paysaga.console.domain.WorkOrderActions;
import dev.paysaga.console.domain.WorkOrderActions.Input;
import dev.paysaga.console.domain.WorkOrderActions.Option;
import dev.paysaga.console.pages.CsvFile.Part;
import dev.paysaga.console.pages.MergedList.Row;
import dev.paysaga.console.store.ActionStore;
import dev.paysaga.console.store.DifferenceStore;
import dev.paysaga.console.store.RecordedAction;
import dev.paysaga.console.store.RecordedDifference;
import dev.paysaga.events.Amounts;
import dev.paysaga.saga.web.Problem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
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
import org.springframework.web.servlet.view.RedirectView;
import tools.jackson.databind.json.JsonMapper;

/** Decisions that wait for a person, of all services. */
@Controller
@RequestMapping("/work-orders")
public class WorkOrderPages {

    private final Pages pages;
    private final ServiceClient services;
    private final ActionService actions;
    private final ActionStore log;
    private final DifferenceStore differences;
    private final TransferPlanner planner;
    private final JsonMapper json;

    WorkOrderPages(
            Pages pages,
            ServiceClient services,
            ActionService actions,
            ActionStore log,
            DifferenceStore differences,
            TransferPlanner planner,
            JsonMapper json) {
        this.pages = pages;
        this.services = services;
        this.actions = actions;
        this.log = log;
        this.differences = differences;
        this.planner = planner;
        this.json = json;
    }

    /** What the list is limited to; empty texts for no limit. */
    public record Filter(String service, String kind, String merchantId, String status) {

        String query() {
            return new Query()
                    .with("service", service)
                    .with("kind", kind)
                    .with("merchantId", merchantId)
                    .with("status", status.equals("OPEN") ? "" : status)
                    .toString();
        }
    }

    /**
     * The list.
     *
     * @param sums money of the rows shown, by currency, as text
     * @param next address of the next page; null if this is the last one
     */
    public record ListContent(
            Filter filter,
            List<String> services,
            List<Row<WorkOrderItem>> rows,
            List<String> sums,
            @Nullable String next,
            List<Reply<?>> missing) {}

    /**
     * One work order.
     *
     * @param keys an id for each option: two clicks on a button are one action
     * @param difference what a work order about a difference is about; null for others
     * @param done the action that has just been taken here; null for none
     * @param refused the form that was refused; null for none
     * @param problem why a form was refused; null for none
     */
    public record OneContent(
            String service,
            WorkOrderItem order,
            List<Option> options,
            Map<String, UUID> keys,
            @Nullable RecordedDifference difference,
            List<RecordedAction> actions,
            @Nullable RecordedAction done,
            @Nullable DecisionForm refused,
            @Nullable String problem) {

        /** What the fields of an option show. */
        public DecisionForm form(Option option) {
            return refused != null && refused.action().equals(option.action())
                    ? refused
                    : DecisionForm.initial(option, difference);
        }
    }

    @GetMapping
    View list(
            @RequestParam(defaultValue = "") String service,
            @RequestParam(defaultValue = "") String kind,
            @RequestParam(defaultValue = "") String merchantId,
            @RequestParam(defaultValue = "OPEN") String status,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(defaultValue = "false") boolean csv) {
        var filter = new Filter(service, kind.strip(), merchantId.strip(), status);
        if (csv) {
            return file(filter);
        }
        MergedList<WorkOrderItem> merged = read(filter, after);
        return pages.show(
                "workOrders",
                new ListContent(
                        filter,
                        services.services(),
                        merged.rows(),
                        sums(merged.rows()),
                        merged.next() == null ? null : nextPage(filter, merged.next()),
                        merged.missing()));
    }

    private CsvFile file(Filter filter) {
        return new CsvFile(
                        "work-orders",
                        "id",
                        "service",
                        "kind",
                        "opened",
                        "merchant",
                        "about",
                        "refund",
                        "amount in minor units",
                        "currency",
                        "detail",
                        "status",
                        "decision",
                        "decided by",
                        "decided",
                        "note")
                .rows(after -> Part.of(read(filter, after)), row -> {
                    WorkOrderItem order = row.item();
                    return new @Nullable Object[] {
                        order.id(),
                        row.service(),
                        order.kind(),
                        order.openedAt(),
                        order.merchantId(),
                        order.aggregateId(),
                        order.refundNo(),
                        order.amount(),
                        order.currency(),
                        order.detail(),
                        order.status(),
                        order.action(),
                        order.actor(),
                        order.resolvedAt(),
                        order.note()
                    };
                });
    }

    private MergedList<WorkOrderItem> read(Filter filter, @Nullable String after) {
        Cursor cursor = Cursor.parse(after);
        List<String> asked = services.services().stream()
                .filter(name -> filter.service().isEmpty() || filter.service().equals(name))
                .toList();
        String query = new Query()
                .with("limit", MergedList.SIZE)
                .with("status", filter.status().equals("ALL") ? "" : filter.status())
                .with("kind", filter.kind())
                .with("merchantId", filter.merchantId())
                .toString();
        List<Reply<WorkOrderItem.Page>> replies = services.getAll(
                asked,
                name -> "v1/work-orders" + query + cursor.parameter(name),
                WorkOrderItem.Page.class,
                Operator.current().token());
        return MergedList.of(
                replies,
                cursor,
                WorkOrderItem.Page::workOrders,
                WorkOrderItem.Page::hasMore,
                WorkOrderItem::id,
                WorkOrderItem::openedAt);
    }

    private static String nextPage(Filter filter, String cursor) {
        String query = filter.query();
        return "/work-orders" + query + (query.isEmpty() ? "?" : "&") + "after=" + cursor;
    }

    private static List<String> sums(List<Row<WorkOrderItem>> rows) {
        var sums = new TreeMap<String, Long>();
        for (Row<WorkOrderItem> row : rows) {
            String currency = row.item().currency();
            Long amount = row.item().amount();
            if (currency != null && amount != null) {
                sums.merge(currency, amount, Math::addExact);
            }
        }
        return sums.entrySet().stream()
                .map(sum -> Amounts.format(sum.getValue(), sum.getKey()))
                .toList();
    }

    @GetMapping("/{service}/{id}")
    View show(
            @PathVariable String service, @PathVariable UUID id, @RequestParam(required = false) @Nullable UUID done) {
        return show(HttpStatus.OK, service, id, done, null, null);
    }

    private View show(
            HttpStatus status,
            String service,
            UUID id,
            @Nullable UUID done,
            @Nullable DecisionForm refused,
            @Nullable String problem) {
        WorkOrderItem order = find(service, id);
        List<Option> options = order.isOpen() ? WorkOrderActions.of(order.kind()) : List.of();
        var keys = new LinkedHashMap<String, UUID>();
        options.forEach(option -> keys.put(option.action(), UUID.randomUUID()));
        return pages.show(
                status,
                "workOrder",
                new OneContent(
                        service,
                        order,
                        options,
                        keys,
                        service.equals(ServiceClient.CONSOLE)
                                ? differences.find(id).orElse(null)
                                : null,
                        log.list(null, id, null, MergedList.SIZE),
                        done == null ? null : log.find(done).orElse(null),
                        refused,
                        problem));
    }

    private WorkOrderItem find(String service, UUID id) {
        if (!services.services().contains(service)) {
            throw Problem.notFound("The service " + service);
        }
        Reply<WorkOrderItem> reply = services.get(
                service,
                "v1/work-orders/" + id,
                WorkOrderItem.class,
                Operator.current().token());
        if (reply.value() == null) {
            throw Problem.of(
                    reply.isAnswered() ? HttpStatus.NOT_FOUND : HttpStatus.SERVICE_UNAVAILABLE,
                    "work-order-unavailable",
                    service + ": " + reply.problem());
        }
        return reply.value();
    }

    /** Forms about money go to {@code review}, which a replica of release 0.2.0 does not have: it would act at once. */
    @PostMapping({"/{service}/{id}", "/{service}/{id}/review"})
    @PreAuthorize("hasAuthority('" + Operator.ACT + "')")
    View decide(
            @PathVariable String service,
            @PathVariable UUID id,
            @RequestParam UUID key,
            @RequestParam String action,
            @RequestParam(defaultValue = "") String note,
            @RequestParam(defaultValue = "") String amount,
            @RequestParam(defaultValue = "") String account,
            @RequestParam(defaultValue = "") String currency,
            @RequestParam(defaultValue = "") String confirmed) {
        var form = new DecisionForm(action, note, amount, account, currency);
        WorkOrderItem order = find(service, id);
        Option option = WorkOrderActions.find(order.kind(), action)
                .orElseThrow(() -> Problem.of(
                        HttpStatus.BAD_REQUEST, "action-unknown", order.kind() + " has no action " + action + "."));
        String refusal = form.refusal(order, option);
        if (refusal != null) {
            return show(HttpStatus.BAD_REQUEST, service, id, null, form, "Nothing was done. " + refusal);
        }
        String address = "/work-orders/" + service + "/" + id;
        String title = option.label() + ": " + order.kind();
        if (option.movesMoney()) {
            PlannedTransfer transfer = option.input() == Input.POSTING
                    ? PlannedTransfer.intoSuspense(form.account(), form.minorUnits(order), form.currency())
                    : planner.outOfSuspense(order, option, form.account());
            if (!confirmed.equals(Confirmation.digest(List.of(transfer)))) {
                return order.isOpen()
                        ? review(address, order, option, form, transfer)
                        : show(HttpStatus.CONFLICT, service, id, null, null, "This work order is already resolved.");
            }
            title += ", " + transfer;
        }
        RecordedAction done = actions.execute(
                new ActionService.Command(
                        key,
                        service,
                        "v1/work-orders/" + id + "/resolution",
                        json.writeValueAsString(form.body(order, option)),
                        id,
                        title,
                        form.note().isEmpty() ? null : form.note()),
                Operator.current());
        return new RedirectView(address + "?done=" + done.id(), true);
    }

    private View review(
            String address, WorkOrderItem order, Option option, DecisionForm form, PlannedTransfer transfer) {
        String amount = form.formatted(order);
        String warning = differences
                .find(order.id())
                .map(difference -> DecisionForm.warning(difference, amount))
                .filter(text -> !text.isEmpty())
                .orElse(null);
        Map<String, List<String>> fields = Map.of(
                "key", List.of(UUID.randomUUID().toString()),
                "action", List.of(form.action()),
                "note", List.of(form.note()),
                "amount", List.of(amount),
                "account", List.of(form.account()),
                "currency", List.of(form.currency()));
        return pages.show(
                "confirmation", new Confirmation(option.label(), List.of(transfer), warning, address, fields));
    }
}
