package dev.paysaga.saga.inbox;

import java.time.Instant;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/** The database lacks events that the lane has processed, as after a restore from a backup. The lane reads them again. */
public final class DatabaseBehind extends RuntimeException {

    private final transient Map<TopicPartition, Long> known;

    private final Instant since;

    /**
     * @param known the first offset that the database lacks, by partition
     * @param since when the database last stored one of these offsets; what it lacks is younger
     */
    public DatabaseBehind(Map<TopicPartition, Long> known, Instant since) {
        super("the database has the effects of events only up to the offsets " + known, null, false, false);
        this.known = Map.copyOf(known);
        this.since = since;
    }

    /** When the database last stored one of these offsets. */
    public Instant since() {
        return since;
    }

    /** The first offset that the database lacks, by partition. */
    public Map<TopicPartition, Long> known() {
        return known;
    }
}
