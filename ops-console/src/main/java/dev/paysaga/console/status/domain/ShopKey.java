package dev.paysaga.console.status.domain;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A merchant's API key, as order-service lists it. */
public record ShopKey(
        UUID id,
        String merchantId,
        String name,
        String status,
        @Nullable Instant expiresAt) {

    private static final Duration NOTICE = Duration.ofDays(14);

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd 'at' HH:mm 'UTC'").withZone(ZoneOffset.UTC);

    /** An expired key counts, because its shop may still be using it. */
    public boolean isEnding(Instant now) {
        return expiresAt != null
                && !status.equals("REVOKED")
                && !now.plus(NOTICE).isBefore(expiresAt);
    }

    /** @param writtenOffAt when an operator wrote off its work order; null if that did not happen */
    public boolean needsWorkOrder(Instant now, @Nullable Instant writtenOffAt) {
        return isEnding(now) && status.equals("ACTIVE") && writtenOffAt == null;
    }

    /** The text of the work order. */
    public String detail() {
        return "The API key " + name + " of merchant " + merchantId
                + (status.equals("EXPIRED") ? " expired on " : " expires on ")
                + TIME.format(Objects.requireNonNull(expiresAt))
                + ". From then on, a shop that uses it cannot place orders. Create a new key, give it to the shop, and revoke this one.";
    }
}
