package dev.paysaga.saga.inbox.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.inbox.Delivery.State;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DeliveryRecordTest {

    private static final long SECOND = 1_000_000_000;

    private final DeliveryRecord delivery = new DeliveryRecord();

    @Test
    void nothing_is_delivered_before_all_that_was_waiting_has_been_handled() {
        assertThat(state(0)).isEqualTo(State.BROKEN);

        seen(0, null);
        seen(1, null);
        assertThat(state(1)).isEqualTo(State.BROKEN);

        seen(2, 2L);
        assertThat(state(2)).isEqualTo(worked(2, 0));
    }

    /** The observations, in seconds; each proves that everything up to it was handled. */
    @ParameterizedTest
    @CsvSource({
        "0-10,          10, 10, 0",
        "0-10,          12, 10, 2",
        "0-10,          15, 10, 5",
        "0-10,          16,  0, 0", // nothing is known any more
        "0-10 15-20,    20, 20, 0", // a short silence is no break
        "0-10 16-20,    20,  4, 0",
        "0-10 70-70,    70,  0, 0",
        "0-10 70-80,    80, 10, 0",
    })
    void a_break_makes_the_time_start_anew(String observed, long now, long worked, long behind) {
        for (String run : observed.split(" ")) {
            String[] ends = run.split("-");
            for (long second = Long.parseLong(ends[0]); second <= Long.parseLong(ends[1]); second++) {
                seen(second, second);
            }
        }

        assertThat(state(now)).isEqualTo(worked(worked, behind));
    }

    @Test
    void what_waits_unread_is_counted_as_time_behind() {
        seen(0, 0L);
        seen(1, 1L);
        for (long second = 2; second <= 30; second++) {
            seen(second, null);
        }
        assertThat(state(30)).isEqualTo(worked(1, 29));

        seen(31, 20L);
        assertThat(state(31)).isEqualTo(worked(20, 11));
    }

    private void seen(long second, Long handledUpTo) {
        delivery.works(second * SECOND, handledUpTo == null ? null : handledUpTo * SECOND);
    }

    private State state(long second) {
        return delivery.state(second * SECOND);
    }

    private static State worked(long seconds, long behind) {
        return new State(Duration.ofSeconds(seconds), Duration.ofSeconds(behind));
    }
}
