package dev.paysaga.saga.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.trace.TraceSpan;
import dev.paysaga.saga.trace.Traces;
import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.testkit.PostgresServer;
import dev.paysaga.wire.ConfluentWire;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

final class OutboxIT {

    private static final UUID CAUSE = EventIds.next(1_700_000_000_000L);
    private static final String TRACE = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

    private final ConfluentWire wire = ConfluentWire.of("mock://outbox");
    private JdbcClient jdbc;
    private TransactionTemplate transaction;
    private Outbox outbox;

    @BeforeEach
    void migrate() {
        PostgresDatabase database = PostgresServer.shared().createDatabase("outbox");
        DataSource dataSource = database.dataSource();
        Flyway.configure()
                .dataSource(dataSource)
                .locations("classpath:db/saga")
                .placeholders(Map.of("relay_role", database.relayUsername()))
                .load()
                .migrate();
        jdbc = JdbcClient.create(dataSource);
        transaction = new TransactionTemplate(new JdbcTransactionManager(dataSource));
        outbox = new Outbox("test", new JdbcTemplate(dataSource), new Things(), wire, () -> null, Traces.OFF);
    }

    @Test
    void announcing_outside_a_transaction_is_refused() {
        assertThatThrownBy(() -> outbox.append(announcement("a")))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("there is none");
        assertThat(rows()).isZero();
    }

    @Test
    void a_rolled_back_transaction_announces_nothing() {
        transaction.executeWithoutResult(status -> {
            outbox.append(announcement("a"));
            status.setRollbackOnly();
        });
        assertThat(rows()).isZero();
    }

    @Test
    void a_row_holds_the_event_its_id_and_its_headers() {
        transaction.executeWithoutResult(status ->
                outbox.append(new Announcement(CAUSE, List.of(new ThingHappened("a"), new ThingHappened("b")), TRACE)));

        List<Map<String, Object>> rows = jdbc.sql("select *, headers ->> 'paysaga_merchant_id' as merchant,"
                        + " headers ->> 'traceparent' as trace, headers ->> 'paysaga_causation_id' as cause"
                        + " from outbox order by seq")
                .query()
                .listOfRows();
        assertThat(rows).hasSize(2);
        assertThat(rows.get(1))
                .containsEntry("id", EventIds.derive(CAUSE, "test", "ThingHappened", 1))
                .containsEntry("aggregate_type", "thing")
                .containsEntry("aggregate_id", "b")
                .containsEntry("event_type", "ThingHappened")
                .containsEntry("topic", Things.TOPIC)
                .containsEntry("merchant", "merchant \"M\" of b")
                .containsEntry("trace", TRACE)
                .containsEntry("cause", CAUSE.toString());
        assertThat((byte[]) rows.get(1).get("payload")).isEqualTo(wire.encode(Things.TOPIC, new ThingHappened("b")));
    }

    @Test
    void an_announcement_without_a_trace_joins_the_current_one() {
        var traced = new Outbox("test", new JdbcTemplate(dataSource()), new Things(), wire, () -> TRACE, Traces.OFF);
        transaction.executeWithoutResult(status -> traced.append(announcement("a")));
        assertThat(jdbc.sql("select headers ->> 'traceparent' from outbox")
                        .query(String.class)
                        .single())
                .isEqualTo(TRACE);
    }

    @Test
    void an_event_without_any_trace_continues_the_latest_one_of_its_key() {
        var template = new JdbcTemplate(dataSource());
        var traces = new Traces((kind, name, parent, key, start) -> TraceSpan.NONE, template);
        var traced = new Outbox("test", template, new Things(), wire, () -> null, traces);
        transaction.executeWithoutResult(status -> {
            traced.append(new Announcement(CAUSE, List.of(new ThingHappened("a")), TRACE));
            traced.append(Announcement.of(EventIds.next(1), List.of(new ThingHappened("a"), new ThingHappened("b"))));
        });

        assertThat(template.queryForList("select headers ->> 'traceparent' from outbox order by seq", String.class))
                .containsExactly(TRACE, TRACE, null);
    }

    @Test
    void any_number_of_announcements_is_one_statement_in_their_order() {
        List<Announcement> many = IntStream.range(0, 500)
                .mapToObj(n -> Announcement.of(EventIds.next(n), new ThingHappened("t" + n)))
                .toList();
        transaction.executeWithoutResult(status -> outbox.appendAll(many));

        assertThat(jdbc.sql("select aggregate_id from outbox order by seq")
                        .query(String.class)
                        .list())
                .isEqualTo(IntStream.range(0, 500).mapToObj(n -> "t" + n).toList());
        // All rows of one statement have one command id.
        assertThat(jdbc.sql("select count(distinct cmin::text) from outbox")
                        .query(Integer.class)
                        .single())
                .isEqualTo(1);
    }

    @Test
    void replaying_a_cause_announces_the_same_ids() {
        transaction.executeWithoutResult(status -> outbox.append(announcement("a")));
        transaction.executeWithoutResult(status -> outbox.append(announcement("a")));
        assertThat(jdbc.sql("select count(distinct id) from outbox")
                        .query(Integer.class)
                        .single())
                .isEqualTo(1);
    }

    @Test
    void an_event_that_is_too_large_for_kafka_is_refused_and_its_key_and_headers_count() {
        // The name is in the payload, the key, the header that repeats the key, and a custom header.
        String thing = "x".repeat(300_000);

        transaction.executeWithoutResult(status -> assertThatThrownBy(() -> outbox.append(announcement(thing)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("ThingHappened is too large to be published: 1200"));

        assertThat(rows()).isZero();
    }

    private static Announcement announcement(String thing) {
        return Announcement.of(CAUSE, new ThingHappened(thing));
    }

    private DataSource dataSource() {
        return ((JdbcTransactionManager) transaction.getTransactionManager()).getDataSource();
    }

    private int rows() {
        return jdbc.sql("select count(*) from outbox").query(Integer.class).single();
    }
}
