package dev.paysaga.console.status.domain;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What {@code paysaga backup} last reported.
 *
 * @param failedAt null unless the last attempt failed
 */
public record BackupStatus(
        Instant now,
        Duration expectedEvery,
        Instant expectedSince,
        @Nullable Instant succeededAt,
        @Nullable Instant failedAt,
        @Nullable String error) {

    /** After a reboot or a restore, the status is old until the first backup has ended. */
    private static final Duration GRACE = Duration.ofMinutes(10);

    private static final Duration WRITE_OFF_LASTS = Duration.ofDays(1);

    /** In characters; the detail goes into an event. */
    private static final int LONGEST_ERROR = 500;

    public boolean isHealthy() {
        return succeededAt != null && failedAt == null && !isOverdue();
    }

    /**
     * @param started when the console started
     * @param writtenOffAt when an operator wrote off the latest work order; null if that did not happen
     */
    public boolean needsWorkOrder(Instant started, @Nullable Instant writtenOffAt) {
        boolean accepted = writtenOffAt != null
                && now.isBefore(writtenOffAt.plus(WRITE_OFF_LASTS))
                && (succeededAt == null || succeededAt.isBefore(writtenOffAt));
        boolean current = (failedAt != null && failedAt.isAfter(started)) || now.isAfter(started.plus(GRACE));
        return (failedAt != null || isOverdue()) && current && !accepted;
    }

    /** The text of the work order. */
    public String detail() {
        // A repository's URL can contain a password.
        String cause = Objects.requireNonNullElse(error, "no reason given")
                .replaceAll("://\\S*@", "://")
                .replaceAll("\\s+", " ")
                .strip();
        return (failedAt == null
                        ? "Backups are overdue. "
                        : "The last backup failed (%s). "
                                .formatted(cause.substring(0, Math.min(cause.length(), LONGEST_ERROR))))
                + (succeededAt == null
                        ? "No backup has succeeded yet."
                        : "The last good backup is from " + succeededAt.truncatedTo(ChronoUnit.SECONDS) + ".")
                + " Run ./paysaga doctor on the server. The next successful backup closes this work order;"
                + " after WRITE_OFF, a new one opens in 24 hours.";
    }

    public boolean isOverdue() {
        return now.isAfter(
                Objects.requireNonNullElse(succeededAt, expectedSince).plus(expectedEvery.multipliedBy(2)));
    }
}
