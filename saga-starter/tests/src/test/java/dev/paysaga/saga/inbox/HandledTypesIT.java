package dev.paysaga.saga.inbox;

import static dev.paysaga.saga.inbox.Shop.counter;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.saga.parking.ParkedEvent;
import dev.paysaga.saga.parking.ParkedEvent.Status;
import dev.paysaga.saga.parking.ParkedEvents.Outcome;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.dao.DataAccessResourceFailureException;

/** Two releases of a participant with Avro events: the old one has no handler for bumps. */
@Timeout(300)
final class HandledTypesIT {

    private static final String BUMPED = "bumps/" + Bumped.class.getName();

    private final Shop current = Shop.open();
    private final Shop old = current.replicaWithoutHandler();

    @AfterEach
    void close() {
        old.close();
        current.close();
    }

    @Test
    void a_type_is_ignored_until_a_replica_with_its_handler_starts_and_held_from_that_moment() {
        old.jdbc.update("insert into saga_handlers values ('other/Event')");
        old.processor.process(List.of(current.bump(1, 1, "never handled")));
        assertThat(old.outcome("ignored")).isOne();

        current.types.register();
        old.processor.process(List.of(current.bump(1, 1, "a"), current.bump(1, 1, "b"), current.bump(2, 1, "c")));
        current.processor.process(List.of(current.bump(2, 1, "d")));

        assertThat(old.parked.continueHeld()).isFalse();
        old.parked.resume();
        assertThat(current.count("bumps")).isZero();
        assertThat(current.count("work_orders")).isZero();
        assertThat(old.outcome("parked")).isZero();
        assertThat(old.outcome("queued")).isEqualTo(3);

        assertThat(current.parked.continueHeld()).isTrue();
        assertThat(current.notes(1)).containsExactly("a", "b");
        assertThat(current.notes(2)).containsExactly("c", "d");
        assertThat(current.parked.waiting()).isZero();
    }

    @Test
    void a_poll_locks_one_row_of_a_held_key_however_many_wait() {
        current.types.register();
        old.processor.process(IntStream.range(0, 50)
                .mapToObj(n -> current.bump(1, 1, "held " + n))
                .toList());

        old.processor.process(List.of(current.bump(1, 1, "next")));

        assertThat(old.count("parked_events where closed_at is null and xmax::text <> '0'"))
                .isOne();
    }

    @Test
    void an_event_that_the_other_release_has_handled_is_a_duplicate() {
        current.types.register();
        var record = current.bump(1, 1, "a");

        current.processor.process(List.of(record));
        old.processor.process(List.of(record));

        assertThat(old.outcome("duplicate")).isOne();
        assertThat(old.parked.waiting()).isZero();
    }

    @Test
    void a_held_event_waits_during_an_outage_and_is_parked_if_it_keeps_failing() {
        current.types.register();
        old.processor.process(List.of(current.bump(1, 1, "a"), current.bump(1, Tally.BUG, "b")));
        current.tally.surroundings = bumped -> {
            throw new DataAccessResourceFailureException("unavailable");
        };

        assertThat(current.parked.continueHeld()).isFalse();
        assertThat(current.count("work_orders")).isZero();

        current.tally.surroundings = bumped -> {};
        current.parked.continueHeld();
        assertThat(current.notes(1)).containsExactly("a");
        assertThat(current.count("work_orders")).isOne();
        assertThat(current.outcome("parked")).isOne();
        assertThat(current.parked.continueHeld()).isFalse();
    }

    @Test
    void overdue_events_share_a_work_order_that_the_handler_closes() {
        current.types.register();
        old.processor.process(List.of(current.bump(1, 1, "a"), current.bump(2, 1, "b")));
        old.jdbc.update("update parked_events set parked_at = parked_at - interval '11 minutes'");

        old.parked.resume();
        assertThat(old.jdbc.queryForObject("select detail from work_orders", String.class))
                .contains("saga.handlers.removed=" + BUMPED);
        assertThat(old.outcome("parked")).isPositive();

        current.parked.continueHeld();
        assertThat(current.count("bumps")).isEqualTo(2);
        assertThat(current.count("work_orders where status = 'OPEN'")).isZero();
    }

    /** No handler is registered, as in the database of an earlier release. */
    @Test
    void a_redrive_drops_an_event_only_if_its_handler_is_declared_removed() {
        current.processor.process(List.of(current.bump(1, Tally.IMPOSSIBLE, "a")));
        UUID id = current.parked.list(Status.PARKED, null, 1).getFirst().id();

        var release = old.parked.redrive(id);
        assertThat(release.outcome()).isEqualTo(Outcome.STILL_PARKED);
        assertThat(release.stopped().reason()).startsWith("no handler takes " + Bumped.class.getName());

        try (Shop later = current.replicaWithoutHandler(BUMPED)) {
            assertThat(later.parked.redrive(id).handled()).isZero();
            assertThat(later.parked.find(id).map(ParkedEvent::status)).contains(Status.SKIPPED);
            assertThat(later.workOrders.of(counter(1))).noneMatch(order -> order.isOpen());
        }
    }

    @Test
    void an_event_without_a_class_here_is_held_under_its_own_id() throws Exception {
        old.jdbc.update("insert into saga_handlers values ('bumps/later.Newer')");
        UUID id = Shop.eventId("newer");

        old.processor.process(List.of(old.record("bumps", "k", id.toString(), old.eventOfLaterRelease())));

        assertThat(old.jdbc
                        .queryForMap("select event_id, awaited_handler from parked_events")
                        .values())
                .containsExactly(id, "bumps/later.Newer");
        assertThat(old.count("work_orders")).isZero();
    }

    @Test
    void a_handler_that_exists_cannot_be_declared_removed() {
        assertThatThrownBy(
                        () -> new HandledTypes(current.jdbc, List.of(current.tally), new Counters(), List.of(BUMPED)))
                .hasMessageContaining(BUMPED);
    }
}
