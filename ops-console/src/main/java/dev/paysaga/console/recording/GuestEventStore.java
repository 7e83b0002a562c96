package dev.paysaga.console.recording;

import dev.paysaga.console.recording.domain.SearchText;
import dev.paysaga.reconciliation.PublishedEvent;
import dev.paysaga.saga.PeriodicTask;
import dev.paysaga.saga.StorableText;
import dev.paysaga.saga.jdbc.Rows;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;

/** The events of the user's own services, by order. Only an order's page reads them, so they cannot affect a reconciliation. */
@Component
public final class GuestEventStore {

    private static final int MOST_OF_AN_ORDER = 200;
    private static final int DELETE_BATCH = 5_000;

    private final JdbcOperations jdbc;

    GuestEventStore(JdbcOperations jdbc) {
        this.jdbc = jdbc;
    }

    /** @param sender the service's name, or the whole {@code ce_source} of a program without the starter */
    public record GuestEvent(Instant at, String type, String sender, String topic) {}

    /** Inserts the events that are new, and whose key can be an order's id. */
    void insert(List<PublishedEvent> published) {
        List<PublishedEvent> events = published.stream()
                .filter(event -> new SearchText(event.key()).id().isPresent())
                .toList();
        if (events.isEmpty()) {
            return;
        }
        jdbc.update(
                """
                insert into guest_events (order_id, event_id, topic, type, source, at)
                select * from unnest(?::uuid[], ?::uuid[], ?::text[], ?::text[], ?::text[], ?::timestamptz[])
                on conflict do nothing
                """,
                Rows.column(
                        events,
                        UUID[]::new,
                        event -> new SearchText(event.key()).id().orElseThrow()),
                Rows.column(events, UUID[]::new, PublishedEvent::id),
                Rows.column(events, String[]::new, PublishedEvent::topic),
                Rows.column(events, String[]::new, event -> text(event.type())),
                Rows.column(events, String[]::new, event -> text(event.source())),
                Rows.column(events, String[]::new, event -> event.time().toString()));
    }

    private static String text(String header) {
        return StorableText.of(header.isEmpty() ? header : StringUtils.truncate(header));
    }

    /** The latest events of an order, oldest first. */
    public List<GuestEvent> of(UUID order) {
        return jdbc.query(
                        "select at, type, source, topic from guest_events where order_id = ? order by at desc, event_id desc limit ?",
                        (row, number) -> new GuestEvent(
                                row.getTimestamp(1).toInstant(),
                                row.getString(2),
                                row.getString(3).replaceFirst("^/paysaga/", ""),
                                row.getString(4)),
                        order,
                        MOST_OF_AN_ORDER)
                .reversed();
    }

    void deleteOld(Duration retention) {
        PeriodicTask.drain(DELETE_BATCH, limit -> jdbc.update("""
                delete from guest_events where (order_id, event_id) in (
                    select order_id, event_id from guest_events where recorded_at < now() - make_interval(secs => ?) limit ?)
                """, (double) retention.toSeconds(), limit));
    }
}
