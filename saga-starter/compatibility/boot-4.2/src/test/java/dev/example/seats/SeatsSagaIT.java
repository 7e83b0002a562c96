package dev.example.seats;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.outbox.Announcement;
import dev.paysaga.saga.outbox.Outbox;
import dev.paysaga.testkit.Applications;
import dev.paysaga.testkit.Sagas;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.transaction.support.TransactionOperations;

/** The saga test with the whole starter, a participant and Avro events. */
final class SeatsSagaIT {

    @AutoClose
    private final Applications seats = Applications.of(SeatsApplication.class)
            .with(
                    SeatsApplication.class,
                    TestPropertyValues.of("saga.produces=seat.events,show.compensations")::applyTo);

    @Test
    void only_the_seats_of_canceled_shows_are_released() {
        UUID id = EventIds.next(System.currentTimeMillis());

        Sagas.Coverage coverage = Sagas.inEveryOrder(
                seats,
                saga -> saga.bean(TransactionOperations.class).executeWithoutResult(status -> {
                    saga.bean(SeatStore.class).insert(new Seat(id, "Hamlet", 1, "Ada", Seat.TAKEN, 1));
                    saga.bean(Outbox.class)
                            .append(new Announcement(
                                    id, List.of(new ShowCanceled("Hamlet"), new ShowCanceled("Faust")), null));
                }),
                saga -> assertThat(saga.events("SeatReleased"))
                        .containsExactly(Map.of("seatId", id.toString(), "show", "Hamlet")));

        assertThat(coverage.orders()).isEqualTo(2);
    }
}
