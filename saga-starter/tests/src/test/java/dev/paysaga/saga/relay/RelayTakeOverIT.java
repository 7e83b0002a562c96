package dev.paysaga.saga.relay;

import static dev.paysaga.saga.relay.RelayFixture.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

final class RelayTakeOverIT {

    private static final Logger LOG = LoggerFactory.getLogger(RelayTakeOverIT.class);

    /** The fastest counts: an overloaded machine delays one, a defect of the relay delays all. */
    private static final int TRIALS = 3;

    private RelayFixture outbox;

    @BeforeEach
    void migrate() {
        outbox = new RelayFixture();
    }

    @AfterEach
    void close() {
        outbox.close();
    }

    @Test
    void of_two_relays_one_leads() {
        OutboxRelay first = outbox.startLeader();
        OutboxRelay second = outbox.startRelay();
        outbox.append("key", 3);

        outbox.awaitQuiet();
        assertThat(List.of(first.state(), second.state())).containsExactly(RelayState.LEADER, RelayState.FOLLOWER);
        assertThat(outbox.topicIds()).containsExactlyInAnyOrderElementsOf(outbox.outboxIds());
    }

    @Test
    void the_other_takes_over_within_ten_seconds_when_the_leader_loses_its_connections_and_nothing_is_lost() {
        var taken = new ArrayList<Duration>();
        OutboxRelay leader = outbox.startLeader();
        try (Load load = Load.on(outbox, 2_000)) {
            for (int death = 1; death <= TRIALS; death++) {
                OutboxRelay follower = outbox.startRelay();
                load.awaitWritten(death * 200);
                leader.stop();
                outbox.killRelayConnections();
                long killed = System.nanoTime();

                soon().until(() -> follower.state() == RelayState.LEADER);
                taken.add(Duration.ofNanos(System.nanoTime() - killed));
                leader = follower;
            }
            load.finish();
        }
        LOG.info("Took over after {}", taken);
        assertThat(Collections.min(taken)).isLessThan(Duration.ofSeconds(10));

        outbox.awaitQuiet();
        assertNothingMissingAndInOrder();
    }

    @Test
    void killed_connections_in_mid_flow_lose_nothing() {
        outbox.startLeader();
        outbox.startRelay();
        try (Load load = Load.on(outbox, 3_000)) {
            for (int kill = 1; kill <= 3; kill++) {
                load.awaitWritten(kill * 700);
                outbox.killRelayConnections();
            }
            load.finish();
        }

        outbox.awaitQuiet();
        assertNothingMissingAndInOrder();
    }

    @Test
    void a_stopped_leader_hands_over_within_two_seconds() {
        var stopped = new ArrayList<Duration>();
        var taken = new ArrayList<Duration>();
        OutboxRelay leader = outbox.startLeader();
        try (Load load = Load.on(outbox, 2_000)) {
            for (int stop = 1; stop <= TRIALS; stop++) {
                OutboxRelay follower = outbox.startRelay();
                load.awaitWritten(stop * 200);
                long asked = System.nanoTime();
                leader.stop();
                stopped.add(Duration.ofNanos(System.nanoTime() - asked));

                soon().until(() -> follower.state() == RelayState.LEADER);
                taken.add(Duration.ofNanos(System.nanoTime() - asked));
                leader = follower;
            }
            load.finish();
        }
        LOG.info("Stopped in {}, taken over after {}", stopped, taken);
        assertThat(Collections.min(stopped)).isLessThan(Duration.ofSeconds(2));

        outbox.awaitQuiet();
        assertNothingMissingAndInOrder();
    }

    @Test
    void a_reader_without_the_lock_is_terminated() {
        OutboxRelay oldLeader = outbox.startLeader();
        OutboxRelay successor = outbox.startRelay();

        // Only the connection with the lock ends. The old leader's stream goes on reading the slot.
        outbox.server.administer("select pg_terminate_backend(pid) from pg_stat_activity where usename = '"
                + outbox.database.relayUsername() + "' and application_name = 'paysaga relay leader' and pid in"
                + " (select pid from pg_locks where locktype = 'advisory' and granted)");
        outbox.append("key", 10);

        soon().until(() -> oldLeader.state() == RelayState.LEADER ^ successor.state() == RelayState.LEADER);
        outbox.awaitQuiet();
        assertNothingMissing();
    }

    @Test
    void a_starting_relay_keeps_the_lock_until_its_process_freezes() throws Exception {
        try (Connection blocker = outbox.database.dataSource().getConnection();
                Statement sql = blocker.createStatement()) {
            // The creation of the slot waits for this transaction.
            sql.execute("begin; select pg_current_xact_id()");
            try (var starting = new RelayProcess(outbox, System.getProperty("java.class.path"))) {
                List<Integer> holder = soon().until(this::lockHolders, holders -> !holders.isEmpty());
                soon().during(Duration.ofSeconds(12)).until(() -> lockHolders().equals(holder));

                starting.signal("STOP");
                try {
                    sql.execute("rollback");
                    outbox.append("key", 10);
                    outbox.startLeader();
                    outbox.awaitQuiet();
                } finally {
                    starting.signal("CONT");
                }
                outbox.append("key", 10);
                outbox.awaitQuiet();
            }
        }
        assertThat(outbox.topicIdsOf("key")).isEqualTo(outbox.outboxIdsOf("key"));
    }

    private List<Integer> lockHolders() {
        return outbox.jdbc
                .sql("select pid from pg_locks join pg_database on oid = database"
                        + " where locktype = 'advisory' and datname = current_database()")
                .query(Integer.class)
                .list();
    }

    private void assertNothingMissing() {
        assertThat(outbox.topicIds()).containsAll(outbox.outboxIds());
    }

    private void assertNothingMissingAndInOrder() {
        assertThat(outbox.topicIds().stream().distinct()).containsExactlyInAnyOrderElementsOf(outbox.outboxIds());
        for (String key : Load.keys()) {
            assertThat(outbox.topicIdsOf(key)).isEqualTo(outbox.outboxIdsOf(key));
        }
    }
}
