/**
 * The pages of webhook deliveries and failing endpoints. Start at {@code WebhookPages}.
 *
 * <p>Uses: action, client, page, recording
 */
@NullMarked
package dev.paysaga.console.webhook;

import org.jspecify.annotations.NullMarked;
