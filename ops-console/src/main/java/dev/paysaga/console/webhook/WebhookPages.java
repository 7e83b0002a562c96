package dev.paysaga.console.webhook;

import dev.paysaga.console.action.ActionFlow;
import dev.paysaga.console.action.ActionService.Command;
import dev.paysaga.console.action.BatchService;
import dev.paysaga.console.action.ItemPages;
import dev.paysaga.console.action.RecordedAction;
import dev.paysaga.console.action.Selection.Choice;
import dev.paysaga.console.action.Selection.Item;
import dev.paysaga.console.action.Selection.Ticked;
import dev.paysaga.console.client.Operator;
import dev.paysaga.console.client.Reply;
import dev.paysaga.console.client.ServiceClient;
import dev.paysaga.console.client.Suspended;
import dev.paysaga.console.client.WebhookDeliveryItem;
import dev.paysaga.console.client.WebhookDeliveryItem.Details;
import dev.paysaga.console.page.CsvFile;
import dev.paysaga.console.page.CsvFile.Part;
import dev.paysaga.console.page.MergedList;
import dev.paysaga.console.page.MergedList.Row;
import dev.paysaga.console.page.Pages;
import dev.paysaga.console.page.Query;
import dev.paysaga.console.page.Text;
import dev.paysaga.console.recording.OrderIndex;
import dev.paysaga.console.recording.SeenOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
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

/** Which merchants do not get their webhooks, why, and sending them again. */
@Controller
@RequestMapping("/webhooks")
public class WebhookPages extends ItemPages<Details> {

    private static final String NOTIFICATION_SERVICE = "notification";

    /** The most that a service lists at once. */
    private static final int LONGEST_PAGE = 200;

    private static final String UNDELIVERED = "UNDELIVERED";
    private static final String TROUBLED = "v1/troubled-webhook-endpoints";

    private final ActionFlow flow;
    private final OrderIndex index;

    WebhookPages(Pages pages, ServiceClient services, BatchService batches, ActionFlow flow, OrderIndex index) {
        super(pages, services, batches, new Kind<>("webhook", "v1/webhook-deliveries", Details.class, any -> true));
        this.index = index;
        this.flow = flow;
    }

    /** What the deliveries are limited to; empty texts for no limit. */
    public record Filter(String merchantId, String status) {}

    /**
     * Endpoints and deliveries.
     *
     * @param orders the names of the deliveries' orders, where they are known
     * @param next the cursor of the next page, or null
     */
    public record ListContent(
            Filter filter,
            List<WebhookEndpointItem> endpoints,
            List<WebhookDeliveryItem> deliveries,
            Map<UUID, String> orders,
            @Nullable String next,
            Suspended suspended,
            List<Reply<?>> missing) {

        public boolean mayResend(WebhookDeliveryItem delivery) {
            return WebhookEndpointItem.blocking(delivery, endpoints).isEmpty() && !suspended.holdsUp(delivery);
        }
    }

    /**
     * One delivery.
     *
     * @param order its name; null if it is unknown
     * @param disabled its endpoint, if that is disabled
     */
    public record OneContent(
            Details details,
            @Nullable String order,
            @Nullable WebhookEndpointItem disabled,
            Suspended suspended,
            List<RecordedAction> history) {}

    @GetMapping
    View list(
            @RequestParam(defaultValue = "") String merchantId,
            @RequestParam(defaultValue = UNDELIVERED) String status,
            @RequestParam(required = false) @Nullable String after,
            @RequestParam(defaultValue = "false") boolean csv) {
        var filter = new Filter(merchantId.strip(), status);
        if (csv) {
            return file(filter);
        }
        var missing = new ArrayList<Reply<?>>();
        List<WebhookEndpointItem> endpoints = troubled(missing);
        Part<WebhookDeliveryItem> deliveries = deliveries(filter, after, MergedList.SIZE);
        if (missing.isEmpty()) {
            missing.addAll(deliveries.missing());
        }
        return pages.show(
                "webhooks",
                new ListContent(
                        filter,
                        endpoints,
                        deliveries.rows(),
                        orderNames(deliveries.rows()),
                        deliveries.next(),
                        Suspended.in(services, NOTIFICATION_SERVICE),
                        missing));
    }

    private List<WebhookEndpointItem> troubled(List<Reply<?>> missing) {
        Reply<WebhookEndpointItem.Page> reply = services.get(
                NOTIFICATION_SERVICE,
                TROUBLED,
                WebhookEndpointItem.Page.class,
                Operator.current().token());
        if (reply.value() == null) {
            missing.add(reply);
            return List.of();
        }
        return reply.value().endpoints();
    }

    private Map<UUID, String> orderNames(List<WebhookDeliveryItem> deliveries) {
        var names = new HashMap<UUID, String>();
        deliveries.stream()
                .map(WebhookDeliveryItem::orderId)
                .distinct()
                .forEach(id -> index.find(id).map(SeenOrder::name).ifPresent(name -> names.put(id, name)));
        return names;
    }

    /** The service filters by one status, and sorts by id. */
    private Part<WebhookDeliveryItem> deliveries(Filter filter, @Nullable String after, int limit) {
        List<String> statuses = switch (filter.status()) {
            case UNDELIVERED -> List.of("PENDING", "EXHAUSTED", "HELD");
            case "ALL" -> List.of("");
            default -> List.of(filter.status());
        };
        var found = new TreeMap<String, WebhookDeliveryItem>();
        boolean hasMore = false;
        for (String status : statuses) {
            Query query = new Query()
                    .with("limit", limit)
                    .with("merchantId", filter.merchantId())
                    .with("status", status)
                    .with("after", after);
            Reply<WebhookDeliveryItem.Page> reply = services.get(
                    NOTIFICATION_SERVICE,
                    "v1/webhook-deliveries" + query,
                    WebhookDeliveryItem.Page.class,
                    Operator.current().token());
            if (reply.value() == null) {
                return new Part<>(List.of(), null, List.of(reply));
            }
            reply.value()
                    .deliveries()
                    .forEach(delivery -> found.put(delivery.deliveryId().toString(), delivery));
            hasMore |= reply.value().hasMore();
        }
        List<WebhookDeliveryItem> rows = found.values().stream().limit(limit).toList();
        return new Part<>(
                rows,
                hasMore || found.size() > limit ? rows.getLast().deliveryId().toString() : null,
                List.of());
    }

    private CsvFile file(Filter filter) {
        return CsvFile.of("webhooks", after -> deliveries(filter, after, LONGEST_PAGE))
                .column("id", WebhookDeliveryItem::deliveryId)
                .column("merchant", WebhookDeliveryItem::merchantId)
                .column("endpoint", WebhookDeliveryItem::endpoint)
                .column("type", WebhookDeliveryItem::type)
                .column("about", WebhookDeliveryItem::orderId)
                .column("status", WebhookDeliveryItem::status)
                .column("attempts", WebhookDeliveryItem::attempts)
                .column("last answer", WebhookDeliveryItem::lastStatus)
                .column("problem", WebhookDeliveryItem::lastProblem)
                .column("created", WebhookDeliveryItem::createdAt)
                .column("ended", WebhookDeliveryItem::finishedAt)
                .column("reference", row -> row.orderId(), index::references)
                .read();
    }

    @GetMapping("/{id}")
    View show(@PathVariable UUID id) {
        Details details = find(id);
        WebhookDeliveryItem delivery = details.delivery();
        return pages.show(
                "webhook",
                new OneContent(
                        details,
                        orderNames(List.of(delivery)).get(delivery.orderId()),
                        WebhookEndpointItem.blocking(delivery, troubled(new ArrayList<>()))
                                .orElse(null),
                        Suspended.in(services, NOTIFICATION_SERVICE).of(delivery.merchantId()),
                        flow.history(id)));
    }

    @PostMapping("/resumption")
    @PreAuthorize("hasAuthority('" + Operator.ACT + "')")
    View resume(@RequestParam UUID key, @RequestParam String merchantId, @RequestParam String endpoint) {
        String path = TROUBLED + "/" + Text.encoded(merchantId) + "/" + Text.encoded(endpoint) + "/resumption";
        String title = "Enable the endpoint " + merchantId + "/" + endpoint + " and resend its webhooks";
        return flow.execute(new Command(key, NOTIFICATION_SERVICE, path, "", null, title, null), "/webhooks");
    }

    private Details find(UUID id) {
        return services.find(NOTIFICATION_SERVICE, "v1/webhook-deliveries/" + id, Details.class);
    }

    @PostMapping("/{id}")
    @PreAuthorize("hasAuthority('" + Operator.ACT + "')")
    View replay(@PathVariable UUID id, @RequestParam UUID key, @RequestParam(defaultValue = "") String note) {
        Plan plan = plan(key, new Row<>(NOTIFICATION_SERVICE, find(id)), "REPLAY", note);
        return flow.execute(plan.command(), "/webhooks/" + id);
    }

    @Override
    protected Item describe(Row<Details> row) {
        WebhookDeliveryItem delivery = row.item().delivery();
        return new Item(
                new Ticked(row.service(), delivery.deliveryId()),
                delivery.type() + " to " + delivery.merchantId() + "/" + delivery.endpoint(),
                Objects.requireNonNullElse(delivery.lastProblem(), ""),
                null);
    }

    @Override
    protected List<Choice> choices(List<Row<Details>> rows) {
        List<WebhookEndpointItem> troubled = troubled(new ArrayList<>());
        if (rows.stream()
                .anyMatch(row -> WebhookEndpointItem.blocking(row.item().delivery(), troubled)
                        .isPresent())) {
            return List.of();
        }
        return List.of(new Choice(
                "REPLAY", "Resend", "Sends the webhook now with the same id, and restarts the retry schedule.", null));
    }

    @Override
    protected Plan plan(UUID key, Row<Details> row, String action, String note) {
        WebhookDeliveryItem delivery = row.item().delivery();
        String path = "v1/webhook-deliveries/" + delivery.deliveryId() + "/replay";
        String title = "Resend " + delivery.type() + " to " + delivery.merchantId() + "/" + delivery.endpoint();
        return new Plan(
                new Command(key, NOTIFICATION_SERVICE, path, "", delivery.deliveryId(), title, note), List.of());
    }
}
