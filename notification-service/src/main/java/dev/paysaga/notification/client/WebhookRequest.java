package dev.paysaga.notification.client;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * One HTTP request to a merchant.
 *
 * @param id {@code webhook-id}
 * @param body JSON in UTF-8
 * @param secrets the keys that sign it, newest first
 * @param headers the endpoint's own, which are secret
 */
public record WebhookRequest(URI url, UUID id, byte[] body, List<byte[]> secrets, Map<String, String> headers) {

    public WebhookRequest(URI url, UUID id, byte[] body, List<byte[]> secrets) {
        this(url, id, body, secrets, Map.of());
    }
}
