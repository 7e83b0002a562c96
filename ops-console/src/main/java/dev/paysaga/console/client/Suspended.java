package dev.paysaga.console.client;

import java.util.List;
import java.util.stream.Stream;

/** What services have suspended after a loss of data. Their other responses still call these things active. */
public record Suspended(List<Item> suspensions) {

    /** @param name a merchant, or one of its things, such as {@code acme/shop} */
    public record Item(String kind, String id, String name) {}

    /** Without those of a service that is unavailable, which a page reports anyway. */
    public static Suspended in(ServiceClient client, String... services) {
        return new Suspended(
                client
                        .getAll(
                                List.of(services),
                                service -> "v1/suspensions",
                                Suspended.class,
                                Operator.current().token())
                        .stream()
                        .flatMap(reply -> Stream.ofNullable(reply.value()))
                        .flatMap(each -> each.suspensions.stream())
                        .toList());
    }

    public Suspended of(String merchantId) {
        return new Suspended(suspensions.stream()
                .filter(item -> (item.name + "/").startsWith(merchantId + "/"))
                .toList());
    }

    public boolean isEmpty() {
        return suspensions.isEmpty();
    }

    public boolean has(Object id) {
        return suspensions.stream().anyMatch(item -> item.id.equals(id.toString()));
    }

    public boolean holdsUp(WebhookDeliveryItem delivery) {
        return suspensions.stream()
                .anyMatch(item -> item.name.equals(delivery.merchantId() + "/" + delivery.endpoint()));
    }
}
