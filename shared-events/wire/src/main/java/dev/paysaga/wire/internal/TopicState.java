package dev.paysaga.wire.internal;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/**
 * A topic as the broker has it. The offsets of a partition are missing while it has no leader.
 *
 * @param id changes when the topic is deleted and created again
 * @param firsts the oldest offset of each partition
 * @param ends the offset of each partition's next record
 */
public record TopicState(String id, int partitions, Map<Integer, Long> firsts, Map<Integer, Long> ends) {

    public boolean hasAllOffsets() {
        return firsts.size() == partitions && ends.size() == partitions;
    }

    /** Without the offsets of other partitions. */
    public TopicState only(Set<Integer> numbers) {
        var part = new TopicState(id, partitions, new HashMap<>(firsts), new HashMap<>(ends));
        part.firsts.keySet().retainAll(numbers);
        part.ends.keySet().retainAll(numbers);
        return part;
    }

    /** Whether a topic with that id was another one. */
    public boolean differsFrom(@Nullable String otherId) {
        return isKnown(id) && isKnown(otherId) && !id.equals(otherId);
    }

    /** A broker without topic ids reports zero. */
    public static boolean isKnown(@Nullable String id) {
        return id != null && !id.equals(Uuid.ZERO_UUID.toString());
    }
}
