package dev.paysaga.saga.inbox.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.EventIds;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ForgottenRecordsTest {

    private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

    /** @param id a text, or the age of its saga in days */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a recent event               |                                    1 |   1 | true
            an old event                 |                                   16 |  16 | false
            about to be purged           |                                   15 |  15 | false
            a late event of an old saga  |                                   16 |   1 | false
            an id from the future        |                                  -99 |  16 | false
            a recent id without a time   | 1b4e28ba-2fa1-41d2-883f-0016d3cca427 |   1 | true
            an old id without a time     |                         invoice-4711 |  16 | false
            a timestamp from the future  |                         invoice-4711 | -99 | false
            """)
    void the_inbox_remembers_a_record_only_if_its_saga_is_young(
            String name, String id, int recordDays, boolean expected) {
        String header =
                id.length() < 4 ? EventIds.next(daysAgo(Integer.parseInt(id))).toString() : id;
        var record = new ConsumerRecord<>(
                "sales",
                0,
                0,
                daysAgo(recordDays),
                TimestampType.CREATE_TIME,
                0,
                0,
                "",
                "",
                new RecordHeaders().add("ce_id", header.getBytes(UTF_8)),
                Optional.empty());

        assertThat(ForgottenRecords.isRemembered(record, Instant.ofEpochMilli(daysAgo(15) - 1), NOW))
                .isEqualTo(expected);
    }

    private static long daysAgo(int days) {
        return NOW.minus(Duration.ofDays(days)).toEpochMilli();
    }
}
