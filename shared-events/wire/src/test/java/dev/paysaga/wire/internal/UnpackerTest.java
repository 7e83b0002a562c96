package dev.paysaga.wire.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.hash.Hashing;
import com.sun.management.ThreadMXBean;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's own classes write the batches, and read the result. */
class UnpackerTest {

    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final List<String> CODECS = List.of("none", "gzip", "snappy", "lz4", "zstd");
    private static final int MIB = RecordSizes.LARGEST;
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    @Test
    void every_record_comes_once_and_in_order_and_only_those_above_the_limit_are_shortened() throws Exception {
        int largest = 4_000;
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            var batches = new ArrayList<MemoryRecords>();
            long end = 0;
            for (int batch = random.nextInt(5); batch >= 0; batch--) {
                var builder = MemoryRecords.builder(
                        ByteBuffer.allocate(1024),
                        codec(CODECS.get(random.nextInt(5))),
                        TimestampType.CREATE_TIME,
                        end);
                for (int count = random.nextInt(12); count >= 0; count--) {
                    // Compaction leaves gaps.
                    end += random.nextInt(3);
                    builder.appendWithOffset(
                            end++, random.nextLong(1L << 41), field(random), field(random), headers(random));
                }
                batches.add(builder.build());
            }
            long from = random.nextLong(end);
            var sent = new ArrayList<Record>();
            batches.forEach(batch -> batch.records().forEach(sent::add));
            sent.removeIf(record -> record.offset() < from);

            List<Record> read = readAll(new Unpacker(largest), batches, from, 2 * largest);

            assertThat(read).as("seed " + seed).hasSameSizeAs(sent);
            for (int i = 0; i < sent.size(); i++) {
                Record original = sent.get(i);
                assertThat(read.get(i).offset()).isEqualTo(original.offset());
                if (size(original) <= largest) {
                    assertThat(new SimpleRecord(read.get(i))).as("seed " + seed).isEqualTo(new SimpleRecord(original));
                } else {
                    assertThat(read.get(i).valueSize()).isLessThanOrEqualTo(1024);
                    assertThat(description(read.get(i)))
                            .as("seed " + seed)
                            .contains(" " + size(original) + " bytes")
                            .endsWith(Hashing.sha256()
                                    .hashBytes(original.hasValue() ? original.value() : ByteBuffer.allocate(0))
                                    .toString());
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "snappy", "lz4", "zstd"})
    void a_record_of_64_mib_is_read_with_little_memory(String codec) throws Exception {
        var batch = MemoryRecords.withRecords(
                codec(codec), new SimpleRecord(new byte[64 * MIB]), new SimpleRecord("next".getBytes(UTF_8)));
        var unpacker = new Unpacker(MIB);

        long before = THREADS.getCurrentThreadAllocatedBytes();
        ByteBuffer first =
                unpacker.unpack(PARTITION, batch.buffer(), 0, 2 * MIB).batches();
        ByteBuffer second =
                unpacker.unpack(PARTITION, batch.buffer(), 1, 2 * MIB).batches();

        assertThat(THREADS.getCurrentThreadAllocatedBytes() - before).isLessThan(24L * MIB);
        assertThat(MemoryRecords.readableRecords(first).records())
                .singleElement()
                .satisfies(record -> assertThat(description(record)).contains("67108864 bytes"));
        assertThat(MemoryRecords.readableRecords(second).records())
                .singleElement()
                .satisfies(record ->
                        assertThat(UTF_8.decode(record.value()).toString()).isEqualTo("next"));
    }

    @Test
    void a_batch_that_takes_many_fetches_is_not_decompressed_again_for_each() throws Exception {
        var records = new SimpleRecord[400];
        Arrays.fill(records, new SimpleRecord(new byte[MIB]));
        var batch = MemoryRecords.withRecords(codec("zstd"), records);
        var unpacker = new Unpacker(MIB);
        for (int from = 0; from < 398; from += 2) {
            unpacker.unpack(PARTITION, batch.buffer(), from, 2 * MIB);
        }

        long before = THREADS.getCurrentThreadAllocatedBytes();
        ByteBuffer last =
                unpacker.unpack(PARTITION, batch.buffer(), 398, 2 * MIB).batches();

        assertThat(THREADS.getCurrentThreadAllocatedBytes() - before).isLessThan(24L * MIB);
        assertThat(MemoryRecords.readableRecords(last).records())
                .extracting(Record::offset)
                .containsExactly(398L, 399L);
        assertThat(unpacker.hasOpenBatches()).isFalse();
    }

    /** Kafka's client would allocate the declared size. */
    @Test
    void a_record_that_declares_two_gigabytes_is_read_by_its_content() throws Exception {
        var batch = new ByteBufferOutputStream(256);
        batch.write(MemoryRecords.withRecords(codec("gzip"), new SimpleRecord(new byte[1]))
                .buffer()
                .limit(61));
        try (var record = new DataOutputStream(codec("gzip").wrapForOutput(batch, (byte) 2))) {
            for (int field : new int[] {Integer.MAX_VALUE - 8, 0, 0, 0, -1, 0, 0}) {
                ByteUtils.writeVarint(field, record);
            }
        }

        List<Record> read = readAll(
                new Unpacker(MIB),
                List.of(MemoryRecords.readableRecords(sealed(batch.buffer().flip()))),
                0,
                MIB);

        assertThat(read)
                .singleElement()
                .satisfies(record -> assertThat(record.valueSize()).isZero());
    }

    @Test
    void a_corrupt_batch_gets_no_new_checksum() throws Exception {
        ByteBuffer batch = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord("amount: 100".getBytes(UTF_8)))
                .buffer();
        batch.put(batch.limit() - 2, (byte) '1');

        assertThatThrownBy(() -> readAll(new Unpacker(MIB), List.of(MemoryRecords.readableRecords(batch)), 0, MIB))
                .isInstanceOf(CorruptRecordException.class);
    }

    /** Gives a batch the length and the checksum of its content. */
    static ByteBuffer sealed(ByteBuffer batch) {
        var crc = new CRC32C();
        crc.update(batch.duplicate().position(21));
        return batch.putInt(8, batch.limit() - 12).putInt(17, (int) crc.getValue());
    }

    /** Fetches as Kafka's client does. Each response ends with an incomplete batch. */
    private static List<Record> readAll(Unpacker unpacker, List<MemoryRecords> log, long from, int budget)
            throws IOException {
        var read = new ArrayList<Record>();
        for (long next = from; next <= log.getLast().lastBatch().orElseThrow().lastOffset(); ) {
            var response = new ByteBufferOutputStream(1024);
            for (MemoryRecords batch : log) {
                if (batch.firstBatch().lastOffset() >= next) {
                    response.write(batch.buffer());
                }
            }
            response.write(log.getFirst().buffer().limit(30));
            ByteBuffer unpacked = unpacker.unpack(PARTITION, response.buffer().flip(), next, budget)
                    .batches();
            assertThat(unpacked.remaining()).isLessThan(2 * budget);
            for (var batch : MemoryRecords.readableRecords(unpacked).batches()) {
                batch.ensureValid();
                batch.forEach(read::add);
                next = batch.nextOffset();
            }
        }
        return read;
    }

    private static long size(Record record) {
        return Math.max(0, record.keySize())
                + Math.max(0, record.valueSize())
                + Arrays.stream(record.headers())
                        .mapToLong(header -> 32 + header.key().length() + RecordSizes.length(header.value()))
                        .sum();
    }

    private static String description(Record record) {
        Header last = record.headers()[record.headers().length - 1];
        assertThat(last.key()).isEqualTo(RecordSizes.TOO_LARGE_HEADER);
        return new String(last.value(), UTF_8);
    }

    private static Compression codec(String name) {
        return Compression.of(name).build();
    }

    private static Header[] headers(Random random) {
        boolean many = random.nextInt(10) == 0;
        return IntStream.range(0, random.nextInt(many ? 300 : 3))
                .mapToObj(n -> new RecordHeader("h" + n, many ? null : field(random)))
                .toArray(Header[]::new);
    }

    private static byte @Nullable [] field(Random random) {
        int length =
                new int[] {-1, 0, 1, 40, 40, 40, 40, 1_000, 1_000, 3_999, 4_000, 4_001, 70_000}[random.nextInt(13)];
        if (length < 0) {
            return null;
        }
        var bytes = new byte[length];
        if (length > 0) {
            bytes[random.nextInt(length)] = (byte) random.nextInt();
        }
        return bytes;
    }
}
