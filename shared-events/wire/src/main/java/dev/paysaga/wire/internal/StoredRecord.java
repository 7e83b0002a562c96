package dev.paysaga.wire.internal;

import static dev.paysaga.wire.internal.RecordSizes.length;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.avro.io.Decoder;
import org.apache.avro.io.Encoder;
import org.apache.avro.io.EncoderFactory;
import org.jspecify.annotations.Nullable;

/**
 * A record in Kafka's message format 2, read from a stream without holding more than the limit. Kafka and Avro use the same
 * variable-length integers, so Avro's codec reads them.
 */
final class StoredRecord {

    /** Bytes that are kept of the value of a record that is too large. Its larger headers are dropped. */
    private static final int BEGINNING = 1024;

    private static final int KEPT_HEADERS = 32;
    private static final int CHUNK = 64 * 1024;

    private record Header(byte @Nullable [] name, byte @Nullable [] value) {}

    final int offsetDelta;

    /** As it counts for the limit; that of the original if it was too large. */
    long size;

    private final Decoder in;
    private final int largest;
    private final byte[] attributes = new byte[1];
    private final long timestampDelta;
    private final byte @Nullable [] key;
    private byte @Nullable [] value;
    private List<Header> headers = new ArrayList<>();

    /** Reads the next record. One that is too large keeps its key, its small headers and the beginning of its value. */
    StoredRecord(Decoder in, int largest) throws IOException {
        this.in = in;
        this.largest = largest;
        // The declared size, which brokers do not compare with the content of a compressed record.
        in.readInt();
        in.readFixed(attributes);
        timestampDelta = in.readLong();
        offsetDelta = in.readInt();
        key = readField();
        int valueLength = in.readInt();
        value = readBeginning(valueLength);
        Hasher hash = valueLength > largest ? hash(valueLength) : null;
        for (int left = in.readInt(); left > 0; left--) {
            var header = new Header(readField(), readField());
            size += RecordSizes.PER_HEADER;
            if (size <= largest || headers.size() < KEPT_HEADERS && isSmall(header)) {
                headers.add(header);
            }
        }
        if (size > largest) {
            shorten(hash != null ? hash : hash(valueLength));
        }
    }

    private byte @Nullable [] readField() throws IOException {
        int length = in.readInt();
        byte[] beginning = readBeginning(length);
        if (length > largest) {
            in.skipFixed(length - largest);
        }
        return beginning;
    }

    private byte @Nullable [] readBeginning(int length) throws IOException {
        if (length < 0) {
            return null;
        }
        size += length;
        var bytes = new byte[Math.min(length, largest)];
        in.readFixed(bytes);
        return bytes;
    }

    /** Hashes the value, and reads its rest to do so. */
    private Hasher hash(int valueLength) throws IOException {
        Hasher hash = Hashing.sha256().newHasher().putBytes(value == null ? new byte[0] : value);
        var chunk = new byte[CHUNK];
        for (long left = valueLength - length(value); left > 0; left -= CHUNK) {
            int length = (int) Math.min(left, CHUNK);
            in.readFixed(chunk, 0, length);
            hash.putBytes(chunk, 0, length);
        }
        return hash;
    }

    private void shorten(Hasher hash) {
        String description = "the record has " + size + " bytes with key and headers, and the limit is " + largest
                + ". The SHA-256 of its value is " + hash.hash();
        value = value == null ? null : Arrays.copyOf(value, Math.min(value.length, BEGINNING));
        headers = new ArrayList<>(headers.stream()
                .filter(StoredRecord::isSmall)
                .limit(KEPT_HEADERS)
                .toList());
        headers.add(new Header(RecordSizes.TOO_LARGE_HEADER.getBytes(UTF_8), description.getBytes(UTF_8)));
    }

    private static boolean isSmall(Header header) {
        return length(header.name) + length(header.value) <= BEGINNING;
    }

    void writeTo(OutputStream batch) throws IOException {
        var body = new ByteArrayOutputStream((int) Math.min(size, largest) + RecordSizes.PER_HEADER);
        Encoder out = EncoderFactory.get().directBinaryEncoder(body, null);
        out.writeFixed(attributes);
        out.writeLong(timestampDelta);
        out.writeInt(offsetDelta);
        write(key, out);
        write(value, out);
        out.writeInt(headers.size());
        for (Header header : headers) {
            write(header.name, out);
            write(header.value, out);
        }
        EncoderFactory.get().directBinaryEncoder(batch, null).writeInt(body.size());
        body.writeTo(batch);
    }

    private static void write(byte @Nullable [] field, Encoder out) throws IOException {
        out.writeInt(field == null ? -1 : field.length);
        if (field != null) {
            out.writeFixed(field);
        }
    }
}
