package dev.paysaga.saga.inbox.keys;

import dev.paysaga.saga.inbox.PollPosition;
import dev.paysaga.wire.internal.RecordSizes;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The events that were polled and are not finished, in one queue per key. Not thread-safe.
 *
 * <p>The events behind a slow key must not fill the memory, or no other key could be polled. Kafka still has them, so such a key is
 * <em>shortened</em>: it forgets its later events, and its partition is read again from the first of them when it needs more.
 */
final class WaitingEvents {

    /** The objects around a record or a key, in bytes. */
    private static final int OVERHEAD = 1024;

    private final long capacity;
    private final Map<TopicPartition, Partition> partitions = new HashMap<>();
    private long bytes;
    private int events;

    /** @param position refuses the event if the database lacks what came before it */
    record Event(ConsumerRecord<byte[], byte[]> record, PollPosition position) {

        private long bytes() {
            return RecordSizes.of(record) + OVERHEAD;
        }
    }

    /** The queue of one key. A record without a key has no order, and therefore a queue of its own. */
    static final class Key {
        private final Partition partition;
        private final Object id;
        private final Deque<Event> queue = new ArrayDeque<>(2);

        /** While it is shortened, its events from this offset on are only in Kafka. */
        private long unreadFrom = Long.MAX_VALUE;

        private int readAgainAtSize;

        private Key(Partition partition, Object id) {
            this.partition = partition;
            this.id = id;
        }

        Event first() {
            return queue.element();
        }

        TopicPartition partition() {
            return partition.name;
        }

        /** False once its partition was stopped or dropped. */
        boolean isActive() {
            return partition.active;
        }

        private long firstOffset() {
            return queue.isEmpty() ? unreadFrom : first().record().offset();
        }

        private long ownBytes() {
            return id instanceof ByteBuffer name ? name.capacity() + OVERHEAD / 4 : 0;
        }
    }

    private static final class Partition {
        final TopicPartition name;
        final Map<Object, Key> keys = new HashMap<>();

        /** Shortened keys that take no events. */
        final Set<Key> closed = new HashSet<>();

        /** Shortened keys for which the partition is being read again. */
        final Set<Key> rereading = new HashSet<>();

        /** The offset after all that were ever polled. */
        long polled;

        boolean active = true;
        boolean dropped;

        Partition(TopicPartition name) {
            this.name = name;
        }
    }

    /** @param capacity in bytes; it is exceeded by at most one poll */
    WaitingEvents(long capacity) {
        this.capacity = capacity;
    }

    /** Returns the event's key if it had no event before. A record that is polled again is only taken by a key that has forgotten it. */
    @Nullable
    Key add(Event event) {
        ConsumerRecord<byte[], byte[]> record = event.record();
        long offset = record.offset();
        Partition partition =
                partitions.computeIfAbsent(new TopicPartition(record.topic(), record.partition()), Partition::new);
        boolean isNew = offset >= partition.polled;
        if (isNew) {
            endRereading(partition);
            partition.polled = offset + 1;
        }
        Object id = record.key() == null || record.key().length == 0 ? offset : ByteBuffer.wrap(record.key());
        Key key = partition.keys.get(id);
        if (key != null && partition.rereading.contains(key) && offset >= key.unreadFrom) {
            key.unreadFrom = offset + 1;
        } else if (!isNew || key != null && partition.closed.contains(key)) {
            return null;
        } else if (key == null) {
            key = new Key(partition, id);
            partition.keys.put(id, key);
            bytes += key.ownBytes();
        }
        key.queue.add(event);
        count(event, 1);
        return key.queue.size() == 1 ? key : null;
    }

    /** Removes the key's first event, and returns whether it has another. */
    boolean finishFirst(Key key) {
        if (key.partition.dropped) {
            return false;
        }
        count(key.queue.remove(), -1);
        removeIfEmpty(key);
        return !key.queue.isEmpty();
    }

    boolean isFull() {
        return bytes >= capacity && events > 0;
    }

    /** Makes each key forget the later half of its events. */
    void shorten() {
        for (Partition partition : partitions.values()) {
            for (Key key : partition.keys.values()) {
                for (int surplus = key.queue.size() / 2; surplus > 0; surplus--) {
                    Event forgotten = key.queue.removeLast();
                    count(forgotten, -1);
                    key.unreadFrom = forgotten.record().offset();
                    key.readAgainAtSize = key.queue.size() / 2;
                    partition.rereading.remove(key);
                    partition.closed.add(key);
                }
            }
        }
    }

    /** Returns where a consumer that stands at this position must read next. It must move there before it adds further events. */
    long nextOffset(TopicPartition name, long position) {
        Partition partition = partitions.get(name);
        if (partition == null) {
            return position;
        }
        if (position >= partition.polled) {
            endRereading(partition);
        }
        List<Key> due = partition.closed.stream()
                .filter(key -> key.queue.size() <= key.readAgainAtSize)
                .toList();
        due.forEach(partition.closed::remove);
        partition.rereading.addAll(due);
        return partition.rereading.isEmpty()
                ? Math.max(position, partition.polled)
                : due.stream().mapToLong(key -> key.unreadFrom).reduce(position, Math::min);
    }

    /** The offset of the partition's first unfinished event; {@link Long#MAX_VALUE} if there is none. */
    long firstUnfinished(TopicPartition name) {
        return keys(name).stream().mapToLong(Key::firstOffset).min().orElse(Long.MAX_VALUE);
    }

    /** Makes the partition's keys inactive. Their events still count as unfinished. */
    void stop(TopicPartition name) {
        if (partitions.get(name) instanceof Partition partition) {
            partition.active = false;
        }
    }

    void drop(TopicPartition name) {
        for (Key key : keys(name)) {
            bytes -= key.ownBytes();
            key.queue.forEach(event -> count(event, -1));
            key.queue.clear();
        }
        if (partitions.remove(name) instanceof Partition partition) {
            partition.active = false;
            partition.dropped = true;
        }
    }

    long bytes() {
        return bytes;
    }

    private Collection<Key> keys(TopicPartition name) {
        return partitions.get(name) instanceof Partition partition ? partition.keys.values() : List.of();
    }

    /** The keys have got all their events up to the latest poll. */
    private void endRereading(Partition partition) {
        for (Key key : partition.rereading) {
            key.unreadFrom = Long.MAX_VALUE;
            removeIfEmpty(key);
        }
        partition.rereading.clear();
    }

    private void removeIfEmpty(Key key) {
        if (key.queue.isEmpty() && key.unreadFrom == Long.MAX_VALUE) {
            key.partition.keys.remove(key.id);
            bytes -= key.ownBytes();
        }
    }

    private void count(Event event, int sign) {
        bytes += sign * event.bytes();
        events += sign;
    }
}
