package dev.paysaga.saga.inbox.kafka;

import dev.paysaga.saga.PeriodicTask;
import dev.paysaga.saga.PeriodicTask.FirstRun;
import dev.paysaga.wire.ConfluentWire;
import java.time.Duration;
import org.springframework.jdbc.core.JdbcOperations;

/** Keeps a replica unready while the schema registry contradicts its schema ids, or has lost them and cannot be refilled. */
final class SchemaIdCheck {

    /** Until a check has noticed a loss, a new schema can take one of the lost ids. A check is usually one request. */
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    private static final String NAME = "saga-schema-id-check";

    private SchemaIdCheck() {}

    static PeriodicTask task(ConfluentWire wire, JdbcOperations jdbc, Readiness readiness) {
        wire.keepIdsIn(new RegisteredSchemas(jdbc));
        Runnable check = () -> wire.checkIds()
                .ifPresentOrElse(
                        fault -> readiness.hold(NAME, "Schema registry: " + fault), () -> readiness.release(NAME));
        return new PeriodicTask(NAME, INTERVAL, FirstRun.AFTER_INTERVAL, check);
    }
}
