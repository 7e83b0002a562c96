package dev.paysaga.saga.inbox;

import dev.paysaga.saga.jdbc.BatchStatement;
import dev.paysaga.saga.jdbc.Pending;
import dev.paysaga.saga.jdbc.RoundTrip;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.JdbcOperations;

/** The table {@code inbox}: the ids of the events that have taken effect in this service. */
record InboxTable(JdbcOperations jdbc, String consumer) {

    /**
     * Returns only the ids that were new. {@code require_recovered} raises an error until the service has checked that a restarted or
     * restored database lacks none of its published events. Its call is slow, so the usual case is tested first.
     */
    private static final BatchStatement<InboxRecord> INSERT =
            new BatchStatement<InboxRecord>("""
            insert into inbox (consumer, event_id, topic)
            select ?, e.id, e.topic from {rows} e({columns})
            where (select exists (select from recovery_fence where open_for = database_run() and compared_for = open_for)
                          or require_recovered(true))
            on conflict do nothing
            returning event_id
            """).uuid("id", InboxRecord::id).text("topic", InboxRecord::topic);

    private static final String DELETE = "delete from inbox where consumer = ? and event_id = any(?::uuid[])";

    /**
     * Inserts the events' ids when this round trip is sent, sorted so that replicas with the same events cannot deadlock.
     *
     * @param events each id once
     * @return the events in their order, without the duplicates: those whose id was in the inbox already
     */
    Pending<List<InboxRecord>> insertNew(Collection<InboxRecord> events, RoundTrip trip) {
        List<InboxRecord> sorted =
                events.stream().sorted(Comparator.comparing(InboxRecord::id)).toList();
        Pending<List<UUID>> inserted =
                INSERT.list(sorted, (row, number) -> row.getObject(1, UUID.class), trip, consumer);
        return () -> {
            var newIds = new HashSet<>(inserted.get());
            return events.stream().filter(event -> newIds.contains(event.id())).toList();
        };
    }

    void delete(Collection<UUID> events) {
        jdbc.update(DELETE, consumer, events.toArray(UUID[]::new));
    }
}
