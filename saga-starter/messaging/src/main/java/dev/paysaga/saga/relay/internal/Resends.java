package dev.paysaga.saga.relay.internal;

import dev.paysaga.saga.repair.internal.ResendPlan;
import java.util.List;
import org.apache.kafka.clients.producer.RecordMetadata;

/** What the relay needs to know about repairs: it sends further rows with its back-fill. */
public interface Resends {

    Resends NONE = new Resends() {};

    /** Whether the term should end, so that the next one begins with a resend. */
    default boolean isDue() {
        return false;
    }

    /** To be called by each back-fill. */
    default List<ResendPlan> begin() {
        return List.of();
    }

    /** Kafka has acknowledged all rows. */
    default void done(ResendPlan plan) {}

    /** To be called for each record of the relay. Returns false if Kafka has dropped it despite the acknowledgement. */
    default boolean acknowledged(RecordMetadata stored) {
        return true;
    }
}
