package dev.paysaga.saga.repair.internal;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The outbox rows of one topic that a resend covers.
 *
 * @param fromTx the lowest transaction id
 * @param until the latest time of creation; {@link Instant#MAX} for no limit
 * @param partitions null for all
 */
record Scope(long fromTx, Instant until, @Nullable Set<Integer> partitions) {

    static final Scope ALL = new Scope(0, Instant.MAX, null);

    /** A consumer that has reached these ends lacks no row below this watermark. */
    record Checkpoint(Instant at, long watermark, List<Long> ends) {

        long end(int partition) {
            return partition < ends.size() ? ends.get(partition) : 0;
        }
    }

    /**
     * The rows from these offsets on.
     *
     * @param before a time before a truncation; {@link Instant#MAX} if there was none
     * @param checkpoints oldest first
     */
    static Scope from(Map<Integer, Long> offsets, Instant before, List<Checkpoint> checkpoints, int partitions) {
        // Added partitions move keys. A crash truncates other partitions too, where no fetch may be refused.
        boolean onlyThese = before.equals(Instant.MAX)
                && checkpoints.stream().allMatch(point -> point.ends().size() == partitions);
        return checkpoints.stream()
                .takeWhile(point -> point.at().isBefore(before)
                        && offsets.entrySet().stream().allMatch(at -> point.end(at.getKey()) <= at.getValue()))
                .reduce((earlier, later) -> later)
                .map(point -> new Scope(point.watermark(), Instant.MAX, onlyThese ? offsets.keySet() : null))
                .orElse(ALL);
    }

    /** Leaves out later rows, which the topic still has. If they are few, it does not: only then can the resend serve requests, too. */
    Scope upTo(Map<Integer, Long> firsts, List<Checkpoint> checkpoints) {
        return checkpoints.reversed().stream()
                .takeWhile(point -> firsts.entrySet().stream().allMatch(at -> point.end(at.getKey()) >= at.getValue()))
                .skip(1)
                .reduce((later, earlier) -> earlier)
                .map(point -> new Scope(fromTx, point.at(), partitions))
                .orElse(this);
    }

    Scope and(@Nullable Scope other) {
        if (other == null) {
            return this;
        }
        Set<Integer> both = null;
        if (partitions != null && other.partitions != null) {
            both = new TreeSet<>(partitions);
            both.addAll(other.partitions);
        }
        return new Scope(Math.min(fromTx, other.fromTx), until.isAfter(other.until) ? until : other.until, both);
    }
}
