package dev.paysaga.saga;

import dev.paysaga.wire.CloudEventHeaders;
import java.util.List;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;
import org.springframework.jdbc.core.JdbcOperations;

/**
 * Binds a database to the name of its service. Under another name, the inbox would know no event, a new consumer group would read all
 * topics again, and resent events would look new to their consumers.
 *
 * <p>Another name is refused, and not replaced by the stored one: it may be that of another application, or of a test system on a copy
 * of the database. Neither may join the service's consumer group.
 */
record ServiceName(JdbcOperations jdbc, String name) {

    /** The names under which an earlier release has consumed. */
    private static final String CONSUMERS = """
            select substring(lane from '^(.*)\\.(?:forward|compensation)$') from lane_positions
            where lane ~ '\\.(forward|compensation)$'
            union (select consumer from inbox limit 1)
            union (select consumer from inbox where consumer = ? limit 1)
            """;

    private static final int SAMPLED_EVENTS = 20;

    /** @throws IllegalStateException if the database belongs to a service with another name */
    void claim() {
        if (stored().isEmpty()) {
            require(jdbc.query(CONSUMERS, (row, number) -> row.getString(1), name));
            if (!fitsPublishedEvents()) {
                throw refusal("a service with another name", " to its earlier name");
            }
            jdbc.update("insert into saga_service (name) values (?) on conflict do nothing", name);
        }
        require(stored());
    }

    private List<String> stored() {
        return jdbc.query("select name from saga_service", (row, number) -> row.getString(1));
    }

    private void require(List<String> owners) {
        if (!owners.isEmpty() && !owners.contains(name)) {
            String owner = String.join(" or ", new TreeSet<>(owners));
            throw refusal("the service " + owner, "=" + owner);
        }
    }

    /** An earlier release that only published has left its name only in the ids of its events. */
    private boolean fitsPublishedEvents() {
        List<Boolean> fitting = jdbc.query(
                """
                select id, event_type, headers ->> ? from outbox
                where headers ->> ? is not null and not exists (select from inbox where consumer = ?)
                order by tx desc, seq limit ?
                """,
                (row, number) -> derivesFromName(
                        row.getObject(1, UUID.class), row.getString(2), UUID.fromString(row.getString(3))),
                CloudEventHeaders.CAUSATION_ID,
                CloudEventHeaders.CAUSATION_ID,
                name,
                SAMPLED_EVENTS);
        return fitting.isEmpty() || fitting.contains(true);
    }

    private boolean derivesFromName(UUID id, String type, UUID cause) {
        return IntStream.range(0, SAMPLED_EVENTS)
                .anyMatch(index -> EventIds.derive(cause, name, type, index).equals(id));
    }

    private IllegalStateException refusal(String owner, String setting) {
        return new IllegalStateException(
                "This database belongs to " + owner + ", and events would take effect again as "
                        + name + ". If you have renamed the application, set saga.service-name" + setting
                        + ". Another service needs a database or schema of its own");
    }
}
