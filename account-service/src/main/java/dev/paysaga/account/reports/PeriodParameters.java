package dev.paysaga.account.reports;

import dev.paysaga.account.reports.domain.ReportPeriod;
import dev.paysaga.saga.web.InvalidRequest;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads the period of a report. A date means the start of that day in the zone. */
final class PeriodParameters {

    private PeriodParameters() {}

    static ReportPeriod read(@Nullable String from, @Nullable String to, String zone) {
        ZoneId where = zone(zone.strip());
        Instant start = time("from", from, where);
        Instant end = time("to", to, where);
        if (start != null && end != null && !end.isAfter(start)) {
            throw new InvalidRequest("to", "must be after the period's start, and is not included");
        }
        return new ReportPeriod(start, end, where);
    }

    /** Statements have no times, so a period by booking date consists of whole days. */
    static ReportPeriod readDays(@Nullable String from, @Nullable String to, String zone) {
        requireDate("from", from);
        requireDate("to", to);
        return read(from, to, zone);
    }

    /**
     * @param from blank for the start of the last day's month
     * @param date the last day; blank for no end
     */
    static ReportPeriod through(@Nullable String from, @Nullable String date, String zone) {
        requireDate("from", from);
        requireDate("date", date);
        ZoneId where = zone(zone.strip());
        Instant lastStart = time("date", date, where);
        LocalDate last = lastStart == null ? LocalDate.now(where) : LocalDate.ofInstant(lastStart, where);
        Instant start = Objects.requireNonNullElse(
                time("from", from, where),
                last.withDayOfMonth(1).atStartOfDay(where).toInstant());
        Instant end = last.plusDays(1).atStartOfDay(where).toInstant();
        if (!end.isAfter(start)) {
            throw new InvalidRequest("from", "must not be after " + last);
        }
        return new ReportPeriod(start, lastStart == null ? null : end, where);
    }

    private static void requireDate(String field, @Nullable String given) {
        if (given != null && !given.strip().matches("(\\d{4}-\\d\\d-\\d\\d)?")) {
            throw new InvalidRequest(field, "must be a date such as 2026-01-31, without a time");
        }
    }

    private static ZoneId zone(String name) {
        try {
            return ZoneId.of(ZoneId.getAvailableZoneIds().stream()
                    .filter(name::equalsIgnoreCase)
                    .findAny()
                    .orElse(name));
        } catch (DateTimeException e) {
            throw new InvalidRequest("zone", "must be a time zone such as Europe/Berlin");
        }
    }

    private static @Nullable Instant time(String field, @Nullable String given, ZoneId zone) {
        if (given == null || given.isBlank()) {
            return null;
        }
        String text = given.strip();
        try {
            if (text.matches("[1-9]\\d{3}-.{5}")) {
                return LocalDate.parse(text).atStartOfDay(zone).toInstant();
            }
            if (text.matches("[1-9]\\d{3}-.*")) {
                // In a query, the plus of an offset arrives as a space unless it was encoded.
                return OffsetDateTime.parse(text.replaceFirst(" (?=\\d\\d:\\d\\d$)", "+"))
                        .toInstant()
                        .truncatedTo(ChronoUnit.MICROS);
            }
        } catch (DateTimeException e) {
            // Reported below.
        }
        throw new InvalidRequest(field, "must be a date such as 2026-01-31, or a time such as 2026-01-31T12:00:00Z");
    }
}
