package dev.paysaga.cli.events;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.wire.CloudEventHeaders;
import java.time.Instant;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class KeyTimelineTest {

    private final KeyTimeline timeline = new KeyTimeline(null);

    /** An event is given as topic:type:cause:milliseconds, and its type is its id. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            unrelated events go by time      | a:A:-:5 b:B:-:1                 | B A
            the clock of an effect is behind | t:C:B:2 t:D:-:3 h:B:A:9 r:A:-:4 | A B C D
            a partition keeps its order      | t:A:-:9 t:B:-:1 h:C:-:5         | C A B
            an effect precedes a repetition  | t:A:-:1 t:C:B:3 t:A:-:1 h:B:A:2 | A B C A
            ids that form a circle           | a:A:B:1 b:B:A:2 c:C:C:3         | A B C
            """)
    void causes_come_before_their_effects(String name, String events, String expected) {
        for (String event : events.split(" ", -1)) {
            String[] part = event.split(":", -1);
            add(part[0], part[1], part[2], Integer.parseInt(part[3]), "{}");
        }

        assertThat(timeline.takeLines())
                .as(name)
                .map(line -> line.strip().split(" +", -1)[3])
                .containsExactly(expected.split(" ", -1));
    }

    @Test
    void each_event_is_one_line_of_plain_text() {
        String booked = "{\"trip\":\"7\",\"guest\":\"A\\n\\u001b[2J\",\"nights\":[1,2],\"note\":null}";
        add("rooms", "Booked", "-", 1_000, booked);
        add("rooms", "Binary", "-", 1_012, "\0\0\0\0\1x");
        assertThat(timeline.takeLines())
                .containsExactly(
                        "    +0 ms  rooms                   Booked                guest A  [2J, nights [1,2]",
                        "   +12 ms  rooms                   Binary                undecodable: Avro needs --registry-url");

        add("rooms", "Booked", "-", 46_000, "{}");
        assertThat(timeline.takeLines())
                .containsExactly("    +45 s  rooms                   Booked                (repeated)");
    }

    private void add(String topic, String type, String cause, int millis, String value) {
        var record = new ConsumerRecord<>(topic, 0, 0, new byte[] {'7'}, value.getBytes(UTF_8));
        record.headers().add(CloudEventHeaders.CAUSATION_ID, cause.getBytes(UTF_8));
        timeline.add(new Tail.Seen(
                topic, 0, 0, "7", type, type, type, "/trips", Instant.ofEpochMilli(millis), null, null, record));
    }
}
