package dev.paysaga.console.order;

import dev.paysaga.console.client.AccountItem;
import dev.paysaga.console.client.Merchants;
import dev.paysaga.console.client.Operator;
import dev.paysaga.console.client.ParkedEventItem;
import dev.paysaga.console.client.Reply;
import dev.paysaga.console.client.ServiceClient;
import dev.paysaga.console.client.StockItem;
import dev.paysaga.console.client.WebhookDeliveryItem;
import dev.paysaga.console.client.WorkOrderItem;
import dev.paysaga.console.page.Query;
import dev.paysaga.console.recording.EventStore;
import dev.paysaga.console.recording.OrderIndex;
import dev.paysaga.console.recording.domain.SearchText;
import dev.paysaga.saga.Names;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;

/** Finds the page of a search text that names no order: by an id, the shortened id of an open item, or a name. */
@Component
record OtherItems(OrderIndex index, EventStore events, ServiceClient services) {

    private static final List<String> ACCOUNT = List.of("account");

    private record Payment(UUID orderId) {}

    private record Line(String source) {}

    private record Sources(List<Source> sources) {}

    private record Source(String name) {}

    private record Proof(List<Currency> currencies) {}

    private record Currency(List<Item> openItems) {}

    private record Item(UUID id) {}

    /** @param missing receives the services that did not respond */
    Optional<String> find(SearchText text, Map<String, Reply<?>> missing) {
        return text.id()
                .flatMap(id -> byId(id, missing))
                .or(() -> text.idEnding().flatMap(end -> byIdEnding(end, missing)))
                .or(() -> text.providerRef()
                        .flatMap(ref -> all(
                                        ACCOUNT,
                                        "v1/payments" + new Query().with("providerRef", ref),
                                        Payment.class,
                                        missing)
                                .findFirst())
                        .map(reply -> "/orders/" + value(reply).orderId()))
                .or(() -> text.names().stream()
                        .filter(name -> text.fitsInUrl())
                        .flatMap(name -> byName(name, missing).stream())
                        .findFirst());
    }

    private Optional<String> byId(UUID id, Map<String, Reply<?>> missing) {
        return first(List.of(
                () -> events
                        .find(id)
                        .flatMap(event -> new SearchText(event.key()).id())
                        .filter(key -> index.find(key).isPresent())
                        .map(key -> "/orders/" + key + "#" + id)
                        .stream(),
                () -> all(services.services(), "v1/work-orders/" + id, WorkOrderItem.class, missing)
                        .map(reply -> "/work-orders/" + reply.service() + "/" + id),
                () -> all(services.services(), "v1/parked-events/" + id, ParkedEventItem.class, missing)
                        .map(reply -> "/parked-events/" + reply.service() + "/" + id),
                () -> all(ACCOUNT, "v1/statement-lines/" + id, Line.class, missing)
                        .map(reply -> "/finance/lines/" + id),
                () -> all(
                                List.of("notification"),
                                "v1/webhook-deliveries/" + id,
                                WebhookDeliveryItem.Details.class,
                                missing)
                        .map(reply -> "/webhooks/" + id)));
    }

    /** The services cannot search for the end of an id, so this reads the first page of what is open. */
    private Optional<String> byIdEnding(String end, Map<String, Reply<?>> missing) {
        return first(List.of(
                () -> all(
                                services.services(),
                                "v1/parked-events?status=PARKED&limit=200",
                                ParkedEventItem.Page.class,
                                missing)
                        .flatMap(reply -> value(reply).parkedEvents().stream()
                                .filter(event -> event.id().toString().endsWith(end)
                                        || event.eventId().toString().endsWith(end))
                                .map(event -> "/parked-events/" + reply.service() + "/" + event.id())),
                () -> all(
                                services.services(),
                                "v1/work-orders?status=OPEN&limit=200",
                                WorkOrderItem.Page.class,
                                missing)
                        .flatMap(reply -> value(reply).workOrders().stream()
                                .filter(order -> order.id().toString().endsWith(end)
                                        || String.valueOf(order.about()).endsWith(end))
                                .map(order -> "/work-orders/" + reply.service() + "/" + order.id())),
                () -> all(ACCOUNT, "v1/ledger/proof-of-cash", Proof.class, missing)
                        .flatMap(reply -> value(reply).currencies().stream())
                        .flatMap(currency -> currency.openItems().stream())
                        .filter(item -> item.id().toString().endsWith(end))
                        .map(item -> "/finance/open#" + item.id())));
    }

    /** An account such as {@code acme/shop}, a merchant, or a source. */
    private Optional<String> byName(String name, Map<String, Reply<?>> missing) {
        String[] parts = name.split("/", 2);
        if (parts.length == 2) {
            Query account = new Query().with("merchantId", parts[0]).with("accountId", parts[1]);
            return parts[0].isBlank() || parts[1].isBlank()
                    ? Optional.empty()
                    : all(ACCOUNT, "v1/accounts" + account, AccountItem.class, missing)
                            .findFirst()
                            .map(reply -> "/ledger/account" + account);
        }
        return index.hasMerchant(name)
                ? Optional.of("/orders" + new Query().with("merchantId", name))
                : all(ACCOUNT, "v1/statement-sources", Sources.class, missing)
                        .flatMap(reply -> value(reply).sources().stream())
                        .filter(source -> source.name().equalsIgnoreCase(name))
                        .map(source -> "/finance/sources/" + source.name())
                        .findFirst();
    }

    /** The merchants that have a SKU with this text, each with the address of its stock page. */
    Map<String, String> stock(SearchText text, Map<String, Reply<?>> missing) {
        var found = new TreeMap<String, String>();
        String sku = Names.normalized(text.typed());
        if (text.fitsInUrl() && !text.names().isEmpty()) {
            all(ACCOUNT, Merchants.ACCOUNTS, AccountItem.Page.class, missing)
                    .flatMap(reply -> value(reply).accounts().stream())
                    .map(AccountItem::merchantId)
                    .distinct()
                    .filter(id -> all(
                                    List.of("inventory"),
                                    "v1/merchants/" + id + "/stock"
                                            + new Query().with("limit", 1).with("q", sku),
                                    StockItem.Page.class,
                                    missing)
                            .anyMatch(reply -> !value(reply).stock().isEmpty()))
                    .forEach(id -> found.put(
                            id, "/stock" + new Query().with("merchantId", id).with("q", sku)));
        }
        return found;
    }

    private static Optional<String> first(List<Supplier<Stream<String>>> lookups) {
        return lookups.stream().flatMap(Supplier::get).findFirst();
    }

    /** The replies of those of these services that have the item. A service that has failed once is not asked again. */
    private <T> Stream<Reply<T>> all(List<String> some, String path, Class<T> type, Map<String, Reply<?>> missing) {
        List<String> asked = some.stream()
                .filter(services.services()::contains)
                .filter(service -> !missing.containsKey(service))
                .toList();
        return services.getAll(asked, service -> path, type, Operator.current().token()).stream()
                .filter(reply -> reply.status() != HttpStatus.NOT_FOUND.value()
                        && reply.status() != HttpStatus.BAD_REQUEST.value())
                .filter(reply -> FindPage.value(reply, missing).isPresent());
    }

    private static <T> T value(Reply<T> reply) {
        return Objects.requireNonNull(reply.value());
    }
}
