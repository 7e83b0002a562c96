package dev.paysaga.wire.internal;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;
import org.apache.avro.io.Decoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites the fetched batches of a partition without compression, up to a budget. Kafka's client takes the result for a shorter
 * response of the broker, and fetches the rest again. The layout is that of "Record Batch" in Kafka's documentation.
 */
final class Unpacker {

    private static final int LENGTH = 8;
    private static final int LEADER_EPOCH = 12;
    private static final int MAGIC = 16;
    private static final int CRC = 17;
    private static final int ATTRIBUTES = 21;
    private static final int LAST_OFFSET_DELTA = 23;
    private static final int COUNT = 57;
    private static final int RECORDS = 61;

    private static final byte FORMAT = 2;
    private static final int CODEC_BITS = 7;
    private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");

    /**
     * A batch that was cut after so many bytes stays open, so that the next fetch need not decompress them again. It exceeds what
     * a Snappy batch of 1 MiB can hold, which is in memory as a whole while it is open.
     */
    private static final int KEPT_OPEN_AFTER = 32 * 1024 * 1024;

    private static final int MOST_KEPT_OPEN = 4;

    private final int largest;
    private final Map<TopicPartition, Batch> open = new HashMap<>();

    /** By reflection, because the type of its buffers has different packages in the supported clients. */
    private final Method wrapForInput;

    private final Object buffers;

    /** @param size of its records, as {@link StoredRecord#size} counts */
    record Unpacked(ByteBuffer batches, long size) {}

    Unpacker(int largest) throws ReflectiveOperationException {
        this.largest = largest;
        this.wrapForInput = Arrays.stream(Compression.class.getMethods())
                .filter(method -> method.getName().equals("wrapForInput"))
                .findFirst()
                .orElseThrow(NoSuchMethodException::new);
        this.buffers = wrapForInput.getParameterTypes()[2].getMethod("create").invoke(null);
    }

    /**
     * Returns the records from an offset on, and ends with the one that exhausts the budget.
     *
     * @param fetched batches; the last one may be incomplete
     */
    Unpacked unpack(TopicPartition partition, ByteBuffer fetched, long from, long budget) {
        var out = new Output(fetched.remaining());
        try {
            for (byte[] stored; out.counted < budget && (stored = nextBatch(fetched)) != null; ) {
                if (stored[MAGIC] == FORMAT
                        && stored.length >= RECORDS
                        && ByteBuffer.wrap(stored).getInt(CRC) == crc(ByteBuffer.wrap(stored))) {
                    copy(partition, resume(partition, stored, from), from, budget, out);
                } else {
                    // The client reads the formats before Kafka 0.11 itself, and reports corruption.
                    out.writeBytes(stored);
                    out.counted += stored.length;
                }
            }
        } catch (IOException | ReflectiveOperationException | RuntimeException e) {
            throw new KafkaException("Could not unpack the records of " + partition + " from offset " + from, e);
        }
        return new Unpacked(out.from(0), out.counted);
    }

    /** Closes the open batches of all other partitions. */
    void retain(Collection<TopicPartition> partitions) {
        for (TopicPartition partition : List.copyOf(open.keySet())) {
            if (!partitions.contains(partition) && open.remove(partition) instanceof Batch batch) {
                batch.close();
            }
        }
    }

    boolean hasOpenBatches() {
        return !open.isEmpty();
    }

    private static byte @Nullable [] nextBatch(ByteBuffer fetched) {
        int length = fetched.remaining() > MAGIC ? fetched.getInt(fetched.position() + LENGTH) : Integer.MAX_VALUE;
        if (length > fetched.remaining() - LEADER_EPOCH) {
            return null;
        }
        var stored = new byte[LEADER_EPOCH + Math.max(length, CRC - LEADER_EPOCH)];
        fetched.get(stored);
        return stored;
    }

    private Batch resume(TopicPartition partition, byte[] stored, long from) throws ReflectiveOperationException {
        Batch kept = open.remove(partition);
        if (kept != null) {
            if (kept.lastRead < from && Arrays.equals(kept.stored, stored)) {
                return kept;
            }
            kept.close();
        }
        return new Batch(stored);
    }

    private void copy(TopicPartition partition, Batch batch, long from, long budget, Output out) throws IOException {
        int start = out.size();
        int count = 0;
        boolean keep = false;
        out.write(batch.stored, 0, RECORDS);
        try {
            while (batch.unread > 0 && out.counted < budget) {
                StoredRecord next = batch.next();
                if (batch.lastRead >= from) {
                    next.writeTo(out);
                    out.counted += Math.max(next.size, RecordSizes.PER_HEADER);
                    count++;
                }
            }
            keep = batch.unread > 0 && batch.bytesRead > KEPT_OPEN_AFTER && open.size() < MOST_KEPT_OPEN;
        } finally {
            if (keep) {
                open.put(partition, batch);
            } else {
                batch.close();
            }
        }
        ByteBuffer written = out.from(start);
        if (batch.unread > 0) {
            // The client continues behind the batch's last offset.
            written.putInt(LAST_OFFSET_DELTA, (int) (batch.lastRead - written.getLong(0)));
        }
        written.putInt(LENGTH, written.limit() - LEADER_EPOCH)
                .putShort(ATTRIBUTES, (short) (written.getShort(ATTRIBUTES) & ~CODEC_BITS))
                .putInt(COUNT, count)
                .putInt(CRC, crc(written));
    }

    private static int crc(ByteBuffer batch) {
        var crc = new CRC32C();
        crc.update(batch.duplicate().position(ATTRIBUTES));
        return (int) crc.getValue();
    }

    /** A batch while its records are read. */
    private final class Batch {
        final byte[] stored;
        final long baseOffset;
        final InputStream stream;
        final Decoder records;
        int unread;
        long lastRead = -1;
        long bytesRead;

        Batch(byte[] stored) throws ReflectiveOperationException {
            var header = ByteBuffer.wrap(stored);
            int codec = header.getShort(ATTRIBUTES) & CODEC_BITS;
            this.stored = stored;
            this.baseOffset = header.getLong(0);
            this.unread = header.getInt(COUNT);
            // Compaction can leave a batch without records.
            this.stream = codec == 0 || unread <= 0
                    ? new ByteArrayInputStream(stored, RECORDS, stored.length)
                    : (InputStream) wrapForInput.invoke(
                            Compression.of(CODECS.get(codec)).build(), header.position(RECORDS), FORMAT, buffers);
            this.records = DecoderFactory.get().directBinaryDecoder(stream, null);
        }

        StoredRecord next() throws IOException {
            var next = new StoredRecord(records, largest);
            unread--;
            lastRead = baseOffset + next.offsetDelta;
            bytesRead += next.size;
            return next;
        }

        void close() {
            Utils.closeQuietly(stream, "a batch of records");
        }
    }

    private static final class Output extends ByteArrayOutputStream {
        /** The sum of {@link StoredRecord#size}. An empty record counts like an empty header. */
        long counted;

        Output(int capacity) {
            super(capacity);
        }

        ByteBuffer from(int start) {
            return ByteBuffer.wrap(buf, start, count - start).slice();
        }
    }
}
