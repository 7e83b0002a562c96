package dev.paysaga.saga.relay.internal;

import java.util.Map;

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
}
