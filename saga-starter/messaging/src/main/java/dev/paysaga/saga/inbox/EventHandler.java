package dev.paysaga.saga.inbox;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a bean's method as the handler of one event type. Its parameter is the event: a Java record for JSON, or a generated Avro
 * class. A second parameter of type {@link ReceivedEvent} gets the id, key and time.
 *
 * <p>Each event has its own transaction, which also writes the inbox. So changes made with JPA or JDBC, and published events, take
 * effect once. Events of one key are handled in order, and different keys concurrently, at {@code REPEATABLE READ} unless the
 * method's {@code @Transactional} names another level. If the method keeps failing, the event is parked, and later events of
 * its key wait. Outages and I/O errors are retried without limit. The properties {@code saga.handlers.*} change both.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
public @interface EventHandler {
    /** The Kafka topic; may contain property placeholders. */
    String topic();
}
