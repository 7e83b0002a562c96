package dev.paysaga.reconciliation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EventSpoolTest {

    private static final List<Window> WINDOWS = List.of(
            new Window(null, Instant.ofEpochMilli(10)),
            new Window(Instant.ofEpochMilli(10), Instant.ofEpochMilli(20)),
            new Window(Instant.ofEpochMilli(30), null));

    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(ints = {0, 7, 100_000})
    void each_window_gets_all_copies_of_its_events_however_many_stay_in_memory(int maxBuffered) {
        var random = new Random(maxBuffered);
        var added = new ArrayList<PublishedEvent>();
        try (var spool = new EventSpool(folder, WINDOWS, maxBuffered)) {
            for (Window window : WINDOWS) {
                for (int i = 0; i < 200; i++) {
                    added.add(event(random.nextInt(40), random.nextInt(5), added.size(), "schlüssel\0" + i));
                    spool.add(added.getLast());
                }
                List<PublishedEvent> expected = added.stream()
                        .filter(event -> window.contains(event.id()))
                        .toList();

                assertThat(spool.take(window)).isNotEmpty().containsExactlyElementsOf(expected);
            }
        }
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void a_key_may_be_longer_than_64_kib() {
        PublishedEvent event = event(1, 1, 1, "k".repeat(100_000));
        try (var spool = new EventSpool(folder, WINDOWS, 0)) {
            spool.add(event);

            assertThat(spool.take(WINDOWS.getFirst())).containsExactly(event);
        }
    }

    @Test
    void a_window_cannot_be_taken_twice_and_unread_files_are_deleted() {
        try (var spool = new EventSpool(folder, WINDOWS, 0)) {
            IntStream.range(0, 40).forEach(millis -> spool.add(event(millis, 0, millis, "k")));
            spool.take(WINDOWS.getFirst());

            assertThatIllegalArgumentException().isThrownBy(() -> spool.take(WINDOWS.getFirst()));
        }
        assertThat(folder).isEmptyDirectory();
    }

    private static PublishedEvent event(long millis, int number, long offset, String key) {
        return new PublishedEvent(
                new UUID(millis << 16, number),
                new TopicPartition("order.events", number),
                offset,
                key,
                "OrderPaid",
                "/paysaga/order",
                Instant.ofEpochSecond(offset, 123_456_000));
    }
}
