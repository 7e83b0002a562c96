package dev.paysaga.saga.relay;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An outbox as a copy leaves it on another server: its rows and its watermark have the transaction ids of the old one. */
final class MovedDatabaseIT {

    private static final int PUBLISHED = 500;

    @AutoClose
    private final RelayFixture outbox = new RelayFixture();

    @BeforeEach
    void the_repair_watches_the_topic() {
        outbox.resends = new NothingLost() {
            @Override
            public List<String> watchedTopics() {
                return List.of(outbox.topic);
            }
        };
    }

    @ParameterizedTest(name = "old ids {0} ahead, old clock {1} ahead")
    @CsvSource({
        "9000000000, -1 minute",
        "9000000000, 1 hour",
        // The new rows get ids that published ones have, too.
        "-100, -1 minute",
        "-100, 1 hour",
        "-600, -1 minute"
    })
    void only_the_rows_that_kafka_lacks_are_sent(long idsAhead, String clockAhead) {
        copy(idsAhead, clockAhead);
        outbox.append("before the relay", 3);
        outbox.jdbc.sql("""
                        do $$ begin
                            perform pg_current_xact_id();
                            begin
                                insert into outbox (id, aggregate_type, aggregate_id, event_type, topic, payload)
                                values (gen_random_uuid(), 'thing', 'in a subtransaction', 'ThingHappened', '%s', 'x');
                            exception when division_by_zero then null;
                            end;
                        end $$
                        """.formatted(outbox.topic)).update();

        OutboxRelay first = outbox.startLeader();
        outbox.append("streamed", 3);
        outbox.awaitQuiet();
        first.stop();
        outbox.dropSlot();
        outbox.append("without a slot", 3);
        outbox.startLeader();
        outbox.awaitQuiet();

        assertThat(outbox.topicIds())
                .containsExactlyInAnyOrderElementsOf(outbox.jdbc
                        .sql("select id::text from outbox where aggregate_id <> 'published'")
                        .query(String.class)
                        .list());
    }

    @Test
    void a_row_of_this_server_is_sent_although_the_state_was_changed_after_it() {
        copy(9_000_000_000L, "-1 minute");
        outbox.append("before the relay", 3);
        outbox.jdbc.sql("update relay_state set healed_rows = 0").update();

        outbox.startLeader();
        outbox.awaitQuiet();

        assertThat(outbox.topicIdsOf("before the relay")).hasSize(3);
    }

    @Test
    void a_topic_whose_loss_would_go_unnoticed_is_sent_again_in_order() {
        outbox.resends = new NothingLost();
        copy(9_000_000_000L, "-1 minute");

        outbox.startLeader();
        outbox.awaitQuiet();

        assertThat(outbox.topicIdsOf("published")).hasSize(PUBLISHED).isEqualTo(outbox.outboxIdsOf("published"));
    }

    /** One row for each of the old server's transactions. The last ten are above the watermark. */
    private void copy(long idsAhead, String clockAhead) {
        long first = outbox.jdbc
                .sql("select pg_current_xact_id()::text::bigint + ?")
                .param(idsAhead)
                .query(Long.class)
                .single();
        outbox.jdbc
                .sql("""
                        with copied as (
                            insert into outbox (id, aggregate_type, aggregate_id, event_type, topic, payload, created_at, tx)
                            select gen_random_uuid(), 'thing', case when n < :published then 'published' else 'unsent' end,
                                   'ThingHappened', :topic, 'x', now() + :clock::interval - interval '1 second', (:first + n)::text::xid8
                              from generate_series(0, :published + 9) n)
                        update relay_state set server = 1, watermark = (:first + :published)::text::xid8, updated_at = now() + :clock::interval
                        """)
                .param("first", first)
                .param("published", PUBLISHED)
                .param("topic", outbox.topic)
                .param("clock", clockAhead)
                .update();
    }
}
