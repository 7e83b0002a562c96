package dev.paysaga.saga.repair.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.repair.internal.Gap.Cause;
import dev.paysaga.saga.repair.internal.Gap.State;
import dev.paysaga.wire.CloudEventHeaders;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The inbox begins on day 20. The group has processed everything up to day 35, except for a gap from day 25 to 27. */
final class ForgottenRepeatsTest {

    private static final UUID ANY = new UUID(0, 1);

    private static final ForgottenRepeats REPEATS = new ForgottenRepeats(
            day(20),
            Map.of("sales", day(35)),
            List.of(new Gap(
                    ANY,
                    "sales",
                    Cause.DELETED,
                    day(25),
                    day(27),
                    ANY,
                    State.REPAIRED,
                    new Gap.Loss(null, 0, Map.of()))));

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a copy of an event from before the gap | 10 | 10 | 11 | true
            a copy of a late event after the gap   | 10 | 30 | 31 | true
            a copy of an event in the gap          | 10 | 26 | 27 | false
            a copy of an event that was sent late  | 10 | 10 | 26 | false
            a copy of an event not yet processed   | 10 | 35 | 36 | false
            a copy that the inbox still knows      | 21 | 21 | 22 | false
            no copy                                | 10 | 10 |    | false
            """)
    void only_a_copy_that_was_certainly_processed_is_left_out(
            String name, int sagaBegan, int created, @Nullable Integer firstSentBy, boolean leftOut) {
        var record = new ConsumerRecord<>("sales", 0, 0, new byte[0], new byte[0]);
        header(record, CloudEventHeaders.ID, EventIds.named(day(sagaBegan).toEpochMilli(), name));
        header(record, CloudEventHeaders.TIME, day(created));
        if (firstSentBy != null) {
            header(record, Resend.FIRST_SENT_BY, day(firstSentBy));
        }

        assertThat(REPEATS.removeFrom(List.of(record))).hasSize(leftOut ? 0 : 1);
    }

    private static void header(ConsumerRecord<?, ?> record, String name, Object value) {
        record.headers().add(name, value.toString().getBytes(UTF_8));
    }

    private static Instant day(int number) {
        return Instant.EPOCH.plus(Duration.ofDays(number));
    }
}
