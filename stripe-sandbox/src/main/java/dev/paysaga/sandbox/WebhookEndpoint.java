package dev.paysaga.sandbox;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** A webhook endpoint that was created through Stripe's API. */
public record WebhookEndpoint(String id, URI url, String secret, Set<String> events) {
    private static final int MOST = 16;

    static WebhookEndpoint of(Form form) {
        String url = form.required("url");
        ApiError.check(url.matches("https?://[\\w.-]+(:[0-9]+)?(/[\\w./-]*)?"), "url must be an HTTP URL");
        Set<String> events = Set.copyOf(form.map("enabled_events").values());
        ApiError.check(!events.isEmpty(), "Missing parameter: enabled_events");
        form.optional("description");
        return new WebhookEndpoint("we_" + Account.newToken(), URI.create(url), "whsec_" + Account.newToken(), events);
    }

    /** Only this response has the secret. */
    ObjectNode addTo(Account account) {
        List<WebhookEndpoint> all = account.settings().endpoints();
        ApiError.check(all.size() < MOST, "An account has at most " + MOST + " webhook endpoints.");
        store(account, Stream.concat(all.stream(), Stream.of(this)));
        return json().put("secret", secret);
    }

    static ObjectNode delete(Account account, String id) {
        List<WebhookEndpoint> all = account.settings().endpoints();
        WebhookEndpoint found =
                all.stream().filter(each -> each.id.equals(id)).findAny().orElseThrow(() -> ApiError.missing(id));
        store(account, all.stream().filter(each -> !each.equals(found)));
        return found.json().put("deleted", true);
    }

    private static void store(Account account, Stream<WebhookEndpoint> all) {
        ObjectNode change = Json.object().set("endpoints", Json.MAPPER.valueToTree(all.toList()));
        account.configure(settings -> ControlApi.merge(settings, change));
    }

    ObjectNode json() {
        return Json.object().put("id", id).put("object", "webhook_endpoint").put("url", url.toString());
    }

    boolean takes(String type) {
        return events.contains(type) || events.contains("*");
    }
}
