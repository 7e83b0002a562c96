package dev.paysaga.cli.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.paysaga.wire.ConfluentWire;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PublisherTest {

    private final MockProducer<String, byte[]> broker =
            new MockProducer<>(false, null, new StringSerializer(), new ByteArraySerializer());

    /** Each answer follows one event: + acknowledges the oldest open one, ! refuses it, ? lets it time out, and a dot is silence. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 2 3 4 5  | ++!   | 3 | Published: lines 1-2. Not published: lines 3-5.
            1 5 9 13   | ?     | 1 | Possibly published: line 1. Not published: lines 5-13.
            1 2 3 4    | .+!+  | 3 | Published: lines 1, 3. Not published: lines 2, 4.
            1 1 1      | +?    | 2 | Published: event 1. Possibly published: event 2. Not published: event 3.
            """)
    void sending_stops_at_the_first_failure_and_each_line_is_accounted_for(
            String starts, String answers, int sent, String report) {
        List<Integer> lines = Stream.of(starts.split(" ")).map(Integer::valueOf).toList();
        var script = answers.chars().iterator();
        var progress = new ArrayList<String>();
        var publisher = new Publisher(ConfluentWire.of("mock://unused"), broker);

        Publisher.Incomplete failure = catchThrowableOfType(
                Publisher.Incomplete.class,
                () -> publisher.publish(
                        "t", Collections.nCopies(lines.size(), Outgoing.of("", new byte[1])), status -> {
                            progress.add(status);
                            switch (script.nextInt()) {
                                case '+' -> broker.completeNext();
                                case '!' -> broker.errorNext(new RecordTooLargeException());
                                case '?' -> broker.errorNext(new TimeoutException());
                                default -> {}
                            }
                        }));

        assertThat(broker.history()).hasSize(sent);
        assertThat(Delivery.describe(failure.deliveries, lines)).isEqualTo(report);
        assertThat(progress.getFirst()).isEqualTo("sent 0 of " + lines.size() + " events");
    }
}
