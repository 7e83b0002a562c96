package dev.paysaga.saga.relay;

import dev.paysaga.saga.outbox.internal.RunningTime;
import dev.paysaga.saga.relay.internal.Resend;
import dev.paysaga.saga.relay.internal.TopicState;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Tells the relay which topics need the whole outbox again. */
interface Resends {

    Resends NONE = new Resends() {
        @Override
        public boolean isDue() {
            return false;
        }

        @Override
        public @Nullable Plan begin() {
            return null;
        }

        @Override
        public void done(Plan plan, Map<String, Instant> oldest) {}
    };

    /**
     * @param topics as they were before the first row was sent
     * @param completeSince see {@link Resend#completeSince}
     */
    record Plan(Map<String, TopicState> topics, Instant completeSince, RunningTime time) {}

    /** Whether the term should end, so that the next one begins with a resend. */
    boolean isDue();

    /** To be called by each back-fill. Null if no topic needs a resend. */
    @Nullable
    Plan begin();

    /**
     * Kafka has acknowledged all rows.
     *
     * @param oldest the time of the oldest row of each topic that had one
     */
    void done(Plan plan, Map<String, Instant> oldest);
}
