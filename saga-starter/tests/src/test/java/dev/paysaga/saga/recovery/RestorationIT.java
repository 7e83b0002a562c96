package dev.paysaga.saga.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.outbox.Outbox;
import dev.paysaga.saga.outbox.Things;
import dev.paysaga.saga.trace.Traces;
import dev.paysaga.saga.workorder.WorkOrderAnnouncer;
import dev.paysaga.saga.workorder.WorkOrders;
import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.wire.ConfluentWire;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

final class RestorationIT {

    @Test
    void an_event_that_is_decoded_as_another_type_is_reported_and_not_restored() {
        LostThings topics = LostThings.produce(1, "ThingVanished");
        PostgresDatabase database = LostThings.emptyDatabase();
        try (var connection =
                new SingleConnectionDataSource(database.url(), database.username(), database.password(), true)) {
            var jdbc = new JdbcTemplate(connection);
            var catalog = new Things();
            ConfluentWire wire = LostThings.wire();
            var outbox = new Outbox(LostThings.SERVICE, jdbc, catalog, wire, () -> null, Traces.OFF);
            var announcer =
                    new WorkOrderAnnouncer(LostThings.SERVICE, new WorkOrders(jdbc), catalog.operations(), outbox);

            new Restoration(
                            null,
                            null,
                            null,
                            topics.log(jdbc),
                            new MissingOutboxRows(jdbc, catalog),
                            wire,
                            new RecoveryWorkOrders(LostThings.SERVICE, announcer, jdbc),
                            new SimpleMeterRegistry().counter("recovered"))
                    .restorePublished(
                            Instant.now().minus(Duration.ofHours(1)),
                            new TransactionTemplate(new JdbcTransactionManager(connection)));

            assertThat(jdbc.queryForList("select event_type from outbox", String.class))
                    .isEmpty();
            assertThat(jdbc.queryForList("select detail from work_orders where kind = 'NOT_RECOVERED'", String.class))
                    .hasSize(2)
                    .allMatch(detail -> detail.contains("ThingVanished") && detail.contains("ThingHappened"));
        }
    }
}
