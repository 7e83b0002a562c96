package dev.paysaga.saga.inbox.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.saga.recovery.Recovery;
import dev.paysaga.testkit.KafkaBroker;
import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.testkit.PostgresServer;
import dev.paysaga.testkit.TestServers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A real standby is promoted under a running service that has published nothing. */
final class PromotedStandbyIT {

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @ParameterizedTest
    @CsvSource({
        // synchronous_standby_names, synchronous_commit, whether the standby is current, whether requests may be lost
        "second, on, true, false",
        "second, on, false, true",
        "second, local, true, true",
        "'', on, true, true"
    })
    void lost_requests_are_reported_unless_the_standby_was_synchronous_and_current(
            String names, String commit, boolean current, boolean reported) {
        try (PostgresServer primary = PostgresServer.startEmbedded()) {
            PostgresDatabase database = primary.createDatabase("promoted");
            primary.administer("alter database " + database.name() + " set synchronous_commit = '" + commit + "'");
            try (PostgresServer standby = primary.startStandby("second");
                    Replica replica = start(database, primary, standby)) {
                Recovery recovery = replica.context.getBean(Recovery.class);
                primary.set("synchronous_standby_names", names);
                await().atMost(PATIENCE).until(() -> names.equals(select(replica, "show synchronous_standby_names")));
                if (!current) {
                    standby.administer("select pg_promote()");
                    primary.administer("set synchronous_commit = local", "create table unreplicated ()");
                }
                // Its only writes would wait for the standby that is gone.
                recovery.stop();
                recovery.finish();
                String flushed = select(replica, "select pg_current_wal_flush_lsn()::text");
                if (current) {
                    standby.administer("do $$ begin while pg_last_wal_replay_lsn() < '" + flushed
                            + "' loop perform pg_sleep(0.01); end loop; end $$");
                }

                primary.kill();
                standby.administer("select pg_promote() where pg_is_in_recovery()");
                await().atMost(PATIENCE).ignoreExceptions().untilAsserted(recovery::finish);

                assertThat(replica.jdbc.queryForList("select kind from work_orders", String.class))
                        .isEqualTo(reported ? List.of("REQUESTS_LOST") : List.of());
            }
        }
    }

    private static Replica start(PostgresDatabase database, PostgresServer primary, PostgresServer standby) {
        var properties = new HashMap<>(TestServers.properties(database, KafkaBroker.shared()));
        properties.put(
                "spring.datasource.url",
                "jdbc:postgresql://127.0.0.1:%d,127.0.0.1:%d/%s"
                        .formatted(primary.port(), standby.port(), database.name()));
        properties.put("spring.application.name", "promoted");
        properties.put("saga.schema-registry-url", "mock://promoted");
        properties.put("saga.relay.enabled", false);
        properties.put("saga.consumer.enabled", false);
        return Replica.start(properties);
    }

    private static String select(Replica replica, String sql) {
        return replica.jdbc.queryForObject(sql, String.class);
    }
}
