package dev.paysaga.notification.domain;

import java.net.URI;
import java.util.Map;

/**
 * The headers that an endpoint gets with each webhook.
 *
 * @param url the URL that they were registered with
 * @param values by name; secret
 */
public record EndpointHeaders(String url, Map<String, String> values) {

    public static final EndpointHeaders NONE = new EndpointHeaders("", Map.of());

    /** Credentials go only to the same origin (RFC 6454), because an order can name any URL. */
    public Map<String, String> sentTo(URI target) {
        return !values.isEmpty() && origin(URI.create(url)).equalsIgnoreCase(origin(target)) ? values : Map.of();
    }

    private static String origin(URI url) {
        int standard = "https".equalsIgnoreCase(url.getScheme()) ? 443 : 80;
        return url.getScheme() + "://" + url.getHost() + ":" + (url.getPort() == -1 ? standard : url.getPort());
    }

    @Override
    public String toString() {
        return values.keySet().toString();
    }
}
