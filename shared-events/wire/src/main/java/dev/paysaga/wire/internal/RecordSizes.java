package dev.paysaga.wire.internal;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** The size limits of consumed records. */
public final class RecordSizes {

    /**
     * Bytes of key, value and headers after decompression: Kafka's default {@code max.partition.fetch.bytes}. A higher value of that
     * setting raises the limit.
     */
    public static final int LARGEST = 1024 * 1024;

    /** The header of a record that exceeded the limit and has only the beginning of its value. It describes the original. */
    public static final String TOO_LARGE_HEADER = "paysaga_too_large";

    /** Added to a record's size for each header, because an empty one needs memory, too. */
    static final int PER_HEADER = 32;

    private RecordSizes() {}

    /**
     * Splits records, in order, into parts that can be decoded at once. An event of many small items needs twenty times its size in
     * memory, so the values of a part have at most {@link #LARGEST} bytes, unless it is a single record.
     */
    public static List<List<ConsumerRecord<byte[], byte[]>>> parts(List<ConsumerRecord<byte[], byte[]>> records) {
        var parts = new ArrayList<List<ConsumerRecord<byte[], byte[]>>>();
        int from = 0;
        long bytes = 0;
        for (int next = 0; next < records.size(); next++) {
            byte[] value = records.get(next).value();
            int size = value == null ? 0 : value.length;
            if (next > from && bytes + size > LARGEST) {
                parts.add(records.subList(from, next));
                from = next;
                bytes = 0;
            }
            bytes += size;
        }
        parts.add(records.subList(from, records.size()));
        return parts;
    }

    /** The size of a record, as it counts for {@link #LARGEST}. */
    public static long of(ConsumerRecord<byte[], byte[]> record) {
        long size = length(record.key()) + length(record.value());
        for (var header : record.headers()) {
            size += PER_HEADER + header.key().length() + length(header.value());
        }
        return size;
    }

    static long length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }
}
