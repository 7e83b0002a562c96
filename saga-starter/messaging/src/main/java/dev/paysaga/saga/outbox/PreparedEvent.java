package dev.paysaga.saga.outbox;

import java.util.Map;
import java.util.UUID;

/**
 * An event that was checked and encoded, to be published later. Not for applications.
 *
 * @param id derived from its cause
 * @param headersJson as in the outbox
 * @param context the application's headers among them
 */
public record PreparedEvent(
        UUID id, String type, byte[] payload, String headersJson, Record source, Map<String, String> context) {}
