package dev.paysaga.account.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.events.PaymentBalanceChanged;
import dev.paysaga.events.WorkOrderResolved;
import dev.paysaga.saga.recovery.LostHistory;
import dev.paysaga.saga.recovery.PublishedEvent;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommitOrderTest {

    /** A letter is a transaction. A digit is the version of a balance, and a dot is another event. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # by start        | by commit
            a. b. c.          | a. b. c.
            a. a1 b. c2 c3 c. | a. a1 b. c2 c3 c.
            a1 b2 c1          | a1 b2 c1
            a2 b1             | b1 a2
            a. a2 b1 b. c.    | b1 b. a. a2 c.
            a2 a3 a. b. c1    | b. c1 a2 a3 a.
            a3 b2 c1 c.       | c1 c. b2 a3
            a2 b3 c1 d4       | c1 a2 b3 d4
            a3 b1 c2 c. d.    | b1 c2 c. a3 d.
            """)
    void transactions_follow_the_versions_of_their_balances(String byStart, String byCommit) {
        LostHistory sorted = CommitOrder.of(new LostHistory("order", events(byStart), Map.of()));

        assertThat(sorted.published())
                .extracting(PublishedEvent::id)
                .isEqualTo(events(byCommit).stream().map(PublishedEvent::id).toList());
    }

    private static List<PublishedEvent> events(String words) {
        return Stream.of(words.split(" ")).map(CommitOrderTest::event).toList();
    }

    private static PublishedEvent event(String word) {
        SpecificRecord body = new WorkOrderResolved();
        if (Character.isDigit(word.charAt(1))) {
            var balance = new PaymentBalanceChanged();
            balance.put("version", Character.digit(word.charAt(1), 10));
            body = balance;
        }
        UUID id = UUID.nameUUIDFromBytes(word.getBytes(StandardCharsets.UTF_8));
        return new PublishedEvent(id, id, Instant.ofEpochSecond(word.codePointAt(0)), body);
    }
}
