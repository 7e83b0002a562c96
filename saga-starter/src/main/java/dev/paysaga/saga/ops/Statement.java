package dev.paysaga.saga.ops;

import dev.paysaga.saga.jdbc.RoundTrip;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.core.namedparam.NamedParameterUtils;
import org.springframework.jdbc.core.namedparam.ParsedSql;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.util.TokenBuffer;

/**
 * Writes all that a service has stored as JSON. All sections are read in one database snapshot. Rows are written as the cursor
 * returns them, so memory does not depend on their number.
 */
final class Statement {

    /** Rows that the driver holds in memory. */
    private static final int FETCH_SIZE = 1000;

    /**
     * The time of the snapshot, and the relay's progress. All that transactions below {@code relayedBelow} announced is in Kafka;
     * with no row pending, so is all that the statement lists under outbox.
     */
    private static final String WATERMARK = """
            select now() as taken_at,
                   pg_current_snapshot()::text as snapshot,
                   pg_current_wal_lsn()::text as lsn,
                   r.watermark::text as relayed_below,
                   pending.rows as outbox_pending,
                   pending.oldest as oldest_pending_at
              from relay_state r
             cross join lateral (select count(*) as rows, min(created_at) as oldest
                                   from outbox where tx >= r.watermark) as pending
            """;

    /** Not Spring's isolation level: the driver sets that for the session, which a pooler shares among clients. */
    private static final String SNAPSHOT = "set transaction isolation level repeatable read, read only";

    /**
     * For a statement about one order. Planning its queries, which touch every partition of outbox and inbox, takes many times as long as
     * running them.
     */
    private static final String PLAN_ONCE = "set local plan_cache_mode = force_generic_plan";

    private static final List<StatementSection> OWN = List.of(
            new StatementSection("outbox", """
                    select o.id, o.topic, o.event_type as type, o.aggregate_id as key, o.created_at,
                           o.tx < r.watermark as relayed
                      from outbox o, relay_state r
                     where o.id >= :fromEvent and o.id < :toEvent
                    """),
            new StatementSection("inbox", """
                    select event_id, topic, consumer, received_at,
                           exists (select from parked_events p where p.event_id = i.event_id and p.status = 'SKIPPED') as skipped
                      from inbox i
                     where event_id >= :fromEvent and event_id < :toEvent
                    """),
            new StatementSection("parkedEvents", """
                    select id, consumer, topic, partition, "offset", nullif(key, '') as key, event_id, event_type, reason,
                           status, parked_at
                      from parked_events
                     where closed_at is null
                    """),
            new StatementSection("workOrders", """
                    select id, kind, aggregate_id, merchant_id, refund_no, currency, amount, detail, opened_at
                      from work_orders
                     where status = 'OPEN'
                    """),
            new StatementSection("parkedEventsInWindow", """
                    select consumer, topic, nullif(key, '') as key, event_id
                      from parked_events
                     where closed_at is null
                       and (event_id >= :fromEvent and event_id < :toEvent
                            or lower(key) collate "C" >= cast(:fromId as text) and lower(key) collate "C" < cast(:toId as text))
                    """),
            new StatementSection("workOrdersInWindow", """
                    select kind, aggregate_id
                      from work_orders
                     where status = 'OPEN' and aggregate_id >= :fromId and aggregate_id < :toId
                    """),
            new StatementSection("eventSample", """
                    select id
                      from (select id from outbox
                            union all select event_id from inbox
                            union all select event_id from parked_events where closed_at is null) as events
                     where id >= :fromEvent and id < :toEvent and uuid_hash(id) % 1000 = 0
                    """),
            // With a window, its first id is that of no order.
            new StatementSection("decisions", """
                    select exists (select from work_orders where aggregate_id = :fromId) as work_orders,
                           exists (select from parked_events where key = cast(:fromId as text)) as parked_events
                    """));

    private final String service;
    private final List<StatementSection> sections;
    private final NamedParameterJdbcTemplate jdbc;
    private final JdbcTemplate small;
    private final TransactionTemplate transaction;
    private final JsonMapper json;

    Statement(
            String service,
            List<StatementSection> sections,
            DataSource database,
            PlatformTransactionManager transactions,
            JsonMapper json) {
        this.service = service;
        this.sections = new ArrayList<>(sections);
        this.sections.addAll(OWN);
        var template = new JdbcTemplate(database);
        template.setFetchSize(FETCH_SIZE);
        this.jdbc = new NamedParameterJdbcTemplate(template);
        this.small = new JdbcTemplate(database);
        this.transaction = new TransactionTemplate(transactions);
        this.json = json;
    }

    /** The names of all sections, in their order. */
    List<String> sections() {
        return sections.stream().map(StatementSection::name).toList();
    }

    /**
     * Writes the statement. Its last member is {@code "complete": true}; if it is missing, the statement is incomplete.
     *
     * @param wanted names of sections; the others are left out
     */
    void write(StatementWindow window, Collection<String> wanted, OutputStream out) {
        List<StatementSection> some = sections.stream()
                .filter(section -> wanted.contains(section.name()))
                .toList();
        // Nothing is written before the database has answered, so that a failure until then is reported as a problem.
        if (window.orderId() == null) {
            transaction.executeWithoutResult(status -> {
                small.execute(SNAPSHOT);
                write(window, out, writer -> stream(window, some, writer));
            });
        } else {
            write(window, out, readAtOnce(window, some));
        }
    }

    private void write(StatementWindow window, OutputStream out, Consumer<JsonGenerator> rows) {
        // After a failure the JSON must stay unclosed, so that no reader takes it for complete.
        try (JsonGenerator writer =
                json.writer().without(StreamWriteFeature.AUTO_CLOSE_CONTENT).createGenerator(out)) {
            writer.writeStartObject();
            writer.writeStringProperty("service", service);
            writeTime(writer, "from", window.from());
            writeTime(writer, "to", window.to());
            rows.accept(writer);
            writer.writeBooleanProperty("complete", true);
            writer.writeEndObject();
        }
    }

    private void stream(StatementWindow window, List<StatementSection> some, JsonGenerator writer) {
        writer.writeName("watermark");
        jdbc.getJdbcOperations().query(WATERMARK, new RowWriter(writer));
        for (StatementSection section : some) {
            writer.writeName(section.name());
            writer.writeStartArray();
            jdbc.query(section.sql(), window.parameters(), new RowWriter(writer));
            writer.writeEndArray();
        }
    }

    /**
     * For few rows: a person waits for them, and so they take one round trip to the database.
     *
     * @return writes them
     */
    private Consumer<JsonGenerator> readAtOnce(StatementWindow window, List<StatementSection> some) {
        var trip = new RoundTrip(small);
        trip.update(SNAPSHOT);
        trip.update(PLAN_ONCE);
        var watermark = new TokenBuffer(ObjectWriteContext.empty(), false);
        trip.query(new RowWriter(watermark), WATERMARK);
        var parameters = new MapSqlParameterSource(window.parameters());
        var rows = new LinkedHashMap<String, TokenBuffer>();
        for (StatementSection section : some) {
            var buffer = new TokenBuffer(ObjectWriteContext.empty(), false);
            buffer.writeStartArray();
            rows.put(section.name(), buffer);
            ParsedSql sql = NamedParameterUtils.parseSqlStatement(section.sql());
            trip.query(
                    new RowWriter(buffer),
                    NamedParameterUtils.substituteNamedParameters(sql, parameters),
                    NamedParameterUtils.buildValueArray(sql, parameters, null));
        }
        transaction.executeWithoutResult(status -> trip.send());
        return writer -> {
            writer.writeName("watermark");
            watermark.serialize(writer);
            rows.forEach((name, buffer) -> {
                buffer.writeEndArray();
                writer.writeName(name);
                buffer.serialize(writer);
            });
        };
    }

    private static void writeTime(JsonGenerator writer, String name, @Nullable Object time) {
        writer.writeName(name);
        if (time == null) {
            writer.writeNull();
        } else {
            writer.writeString(time.toString());
        }
    }
}
