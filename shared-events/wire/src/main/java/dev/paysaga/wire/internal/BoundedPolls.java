package dev.paysaga.wire.internal;

import com.google.common.base.Suppliers;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the polls of a Kafka consumer by their bytes after decompression, and shortens records that exceed {@link RecordSizes#LARGEST}.
 *
 * <p>Kafka's client has no setting for this. Its limits count compressed bytes, and it allocates a record's declared size, up to
 * 2 GB, before a deserializer or an interceptor sees it. So this class replaces the client's private queue of fetched partitions, and
 * passes their bytes through an {@link Unpacker} when a poll first reads them.
 */
public final class BoundedPolls implements InvocationHandler {

    private static final Logger log = LoggerFactory.getLogger(BoundedPolls.class);

    private final Consumer<?, ?> consumer;
    private final Unpacker unpacker;

    /** Of one partition's fetch, and of a poll. Each ends with the record or the fetch that exhausts it. */
    private final long budget;

    private final Field partition;
    private final Field partitionData;
    private final Field nextFetchOffset;
    private final Field batches;

    /** By the current poll. */
    private long unpacked;

    private BoundedPolls(Consumer<?, ?> consumer, int largest) throws ReflectiveOperationException {
        this.consumer = consumer;
        this.unpacker = new Unpacker(largest);
        this.budget = 2L * largest;
        Class<?> fetch = Class.forName("org.apache.kafka.clients.consumer.internals.CompletedFetch");
        this.partition = field(fetch, "partition");
        this.partitionData = field(fetch, "partitionData");
        this.nextFetchOffset = field(fetch, "nextFetchOffset");
        this.batches = field(fetch, "batches");
    }

    /**
     * @param consumer a {@code KafkaConsumer} that has not polled yet
     * @param settings with which it was made
     */
    @SuppressWarnings("unchecked")
    public static <K, V> Consumer<K, V> of(Consumer<K, V> consumer, Map<String, Object> settings) {
        Object fetchBytes = settings.getOrDefault(ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG, 0);
        int largest = Math.max(
                RecordSizes.LARGEST, Integer.parseInt(fetchBytes.toString().strip()));
        try {
            var polls = new BoundedPolls(consumer, largest);
            polls.replaceQueue();
            return (Consumer<K, V>)
                    Proxy.newProxyInstance(Consumer.class.getClassLoader(), new Class<?>[] {Consumer.class}, polls);
        } catch (ReflectiveOperationException | RuntimeException e) {
            log.warn("This Kafka client is not supported, so large compressed records can exhaust the heap", e);
            return consumer;
        }
    }

    private void replaceQueue() throws ReflectiveOperationException {
        Object delegate = get(consumer, "delegate");
        boolean classic = delegate.getClass().getSimpleName().startsWith("Classic");
        Object buffer = get(classic ? get(delegate, "fetcher") : delegate, "fetchBuffer");
        field(buffer.getClass(), "completedFetches").set(buffer, new Fetches());
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments) throws Throwable {
        switch (method.getName()) {
            case "equals" -> {
                return arguments != null && arguments[0] == proxy;
            }
            case "close" -> unpacker.retain(Set.of());
            case "poll" -> {
                unpacked = 0;
                if (unpacker.hasOpenBatches()) {
                    unpacker.retain(consumer.assignment());
                }
            }
            default -> {}
        }
        try {
            return method.invoke(consumer, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }

    /** A poll peeks at the next fetch, and then takes it. It puts that of a paused partition back unread. */
    @SuppressWarnings("serial")
    private final class Fetches extends ConcurrentLinkedQueue<Object> {

        @Override
        public @Nullable Object peek() {
            return unpacked < budget ? super.peek() : null;
        }

        @Override
        public @Nullable Object poll() {
            Object fetch = super.poll();
            try {
                if (fetch != null && !(batches.get(fetch) instanceof LazyBatches)) {
                    batches.set(fetch, new LazyBatches(Suppliers.memoize(() -> unpack(fetch))));
                }
            } catch (IllegalAccessException e) {
                throw new KafkaException(e);
            }
            return fetch;
        }
    }

    private record LazyBatches(Supplier<Iterator<?>> batches) implements Iterator<Object> {

        @Override
        public boolean hasNext() {
            return batches.get().hasNext();
        }

        @Override
        public Object next() {
            return batches.get().next();
        }
    }

    /** The class {@code MemoryRecords} has different packages in the supported clients. */
    private Iterator<?> unpack(Object fetch) {
        try {
            Object records = get(partitionData.get(fetch), "records");
            if (records == null) {
                return Set.of().iterator();
            }
            Class<?> type = records.getClass();
            Unpacker.Unpacked result = unpacker.unpack(
                    (TopicPartition) partition.get(fetch),
                    (ByteBuffer) type.getMethod("buffer").invoke(records),
                    nextFetchOffset.getLong(fetch),
                    budget);
            unpacked += result.size();
            Object replaced =
                    type.getMethod("readableRecords", ByteBuffer.class).invoke(null, result.batches());
            return ((Iterable<?>) type.getMethod("batches").invoke(replaced)).iterator();
        } catch (ReflectiveOperationException e) {
            throw new KafkaException("This Kafka client is not supported", e);
        }
    }

    private static Object get(Object owner, String name) throws ReflectiveOperationException {
        return field(owner.getClass(), name).get(owner);
    }

    private static Field field(Class<?> owner, String name) throws NoSuchFieldException {
        try {
            Field field = owner.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            if (owner.getSuperclass() == null) {
                throw e;
            }
            return field(owner.getSuperclass(), name);
        }
    }
}
