package dev.paysaga.reconciliation;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.kafka.common.TopicPartition;

/**
 * Sorts events into one temporary file per window, so that memory does not grow with the topics. A window can be taken once. Methods
 * throw {@link UncheckedIOException} if the files cannot be written or read.
 */
final class EventSpool implements AutoCloseable {

    private final Path folder;
    private final int maxBuffered;

    /** The windows that have not been taken, by their start. */
    private final NavigableMap<Instant, Bucket> buckets = new TreeMap<>();

    private final Map<Bucket, List<PublishedEvent>> buffers = new HashMap<>();
    private int buffered;

    private static final class Bucket {
        final Window window;
        final Path file;
        long written;

        Bucket(Window window, Path file) {
            this.window = window;
            this.file = file;
        }
    }

    /**
     * @param parent where to create the folder for the files
     * @param windows must not overlap
     * @param maxBuffered how many events stay in memory before they are written
     */
    EventSpool(Path parent, Collection<Window> windows, int maxBuffered) {
        try {
            this.folder = Files.createTempDirectory(parent, "paysaga-reconcile");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        this.maxBuffered = maxBuffered;
        // Also after Ctrl-C. Files are deleted in the reverse order of these calls.
        folder.toFile().deleteOnExit();
        for (Window window : windows) {
            Path file = folder.resolve(Integer.toString(buckets.size()));
            file.toFile().deleteOnExit();
            buckets.put(start(window), new Bucket(window, file));
        }
    }

    /** Ignores an event whose window is unknown or was taken. */
    void add(PublishedEvent event) {
        Map.Entry<Instant, Bucket> last = buckets.floorEntry(Window.time(event.id()));
        if (last == null || !last.getValue().window.contains(event.id())) {
            return;
        }
        buffers.computeIfAbsent(last.getValue(), any -> new ArrayList<>()).add(event);
        if (++buffered > maxBuffered) {
            buffers.forEach(EventSpool::append);
            buffers.clear();
            buffered = 0;
        }
    }

    /** Removes the events of a window. An event that was published again is returned once for each position. */
    Collection<PublishedEvent> take(Window window) {
        Bucket bucket = buckets.remove(start(window));
        if (bucket == null || !bucket.window.equals(window)) {
            throw new IllegalArgumentException(window + " is unknown or was read before");
        }
        var events = new ArrayList<PublishedEvent>();
        if (bucket.written > 0) {
            try (var in = new DataInputStream(new BufferedInputStream(Files.newInputStream(bucket.file)))) {
                for (long i = 0; i < bucket.written; i++) {
                    events.add(read(in));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            delete(bucket.file);
        }
        List<PublishedEvent> buffer = Objects.requireNonNullElse(buffers.remove(bucket), List.of());
        events.addAll(buffer);
        buffered -= buffer.size();
        return events;
    }

    @Override
    public void close() {
        buckets.values().forEach(bucket -> delete(bucket.file));
        delete(folder);
    }

    private static Instant start(Window window) {
        return Objects.requireNonNullElse(window.from(), Instant.MIN);
    }

    private static void delete(Path path) {
        try {
            Files.deleteIfExists(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void append(Bucket bucket, List<PublishedEvent> events) {
        try (var out = new DataOutputStream(new BufferedOutputStream(
                Files.newOutputStream(bucket.file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)))) {
            for (PublishedEvent event : events) {
                write(event, out);
            }
            bucket.written += events.size();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void write(PublishedEvent event, DataOutputStream out) throws IOException {
        out.writeLong(event.id().getMostSignificantBits());
        out.writeLong(event.id().getLeastSignificantBits());
        writeText(event.topic(), out);
        out.writeInt(event.partition().partition());
        out.writeLong(event.offset());
        writeText(event.key(), out);
        writeText(event.type(), out);
        writeText(event.source(), out);
        out.writeLong(event.time().getEpochSecond());
        out.writeInt(event.time().getNano());
    }

    private static PublishedEvent read(DataInputStream in) throws IOException {
        return new PublishedEvent(
                new UUID(in.readLong(), in.readLong()),
                new TopicPartition(readText(in), in.readInt()),
                in.readLong(),
                readText(in),
                readText(in),
                readText(in),
                Instant.ofEpochSecond(in.readLong(), in.readInt()));
    }

    /** Keys and headers from other systems can exceed the 64 KiB of {@code writeUTF}. */
    private static void writeText(String text, DataOutputStream out) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.writeInt(bytes.length);
        out.write(bytes);
    }

    private static String readText(DataInputStream in) throws IOException {
        byte[] bytes = new byte[in.readInt()];
        in.readFully(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
