package dev.paysaga.saga.relay.internal;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.jspecify.annotations.Nullable;

/** Adds the rows that Kafka has lost to the relay's back-fill. */
public interface Resends {

    /** Whether the term should end, so that the next one begins with a resend. */
    boolean isDue();

    /**
     * To be called by each back-fill, even if no resend is due.
     *
     * @param interrupted the {@link Plan#description} of a back-fill that has not ended
     */
    Plan begin(@Nullable String interrupted);

    /** The topics for which the repair would notice that Kafka has lost rows below the watermark. */
    List<String> watchedTopics();

    /** To be called for each record of the relay. Returns false if Kafka has dropped it despite the acknowledgement. */
    boolean acknowledged(RecordMetadata stored);

    /** Accompanies one back-fill. */
    interface Plan {

        /** Whether this is the interrupted plan, so that the rows which it has sent can be left out. */
        boolean continues();

        /** Lets another process continue after the rows that were added so far. */
        String description();

        /** SQL conditions on the table {@code outbox}. Each lost row meets one of them. */
        List<String> conditions();

        /** Whether a row that meets a condition must be sent. */
        boolean includes(String topic, @Nullable String key);

        /** To be called for each row that the back-fill sends, lost or not. Returns its additional headers. */
        Map<String, String> add(String topic, Instant created);

        /** Kafka has acknowledged all rows. */
        void done();
    }
}
