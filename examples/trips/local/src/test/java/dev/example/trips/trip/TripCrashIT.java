package dev.example.trips.trip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.testkit.Applications;
import dev.paysaga.testkit.Crashes;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.util.TestPropertyValues;

final class TripCrashIT {

    /** The restarts must not use up the trip's time. */
    private final Applications services =
            TripSagaIT.SERVICES.with(TripApplication.class, TestPropertyValues.of("trips.deadline=1h")::applyTo);

    @Test
    void a_trip_is_confirmed_once_although_each_service_crashes_at_each_step() {
        List<String> steps = Crashes.atEachStep(
                services,
                saga -> TripSagaIT.request(saga, "Lisbon"),
                saga -> TripSagaIT.trips(saga, "PENDING") == 0,
                saga -> {
                    TripSagaIT.allOrNothing(saga);
                    assertThat(TripSagaIT.trips(saga, "CONFIRMED")).isOne();
                });

        assertThat(steps)
                .map(step -> step.replaceAll(" before the commit that| of .*", ""))
                .containsExactlyInAnyOrder(
                        "trip, publishes TripRequested",
                        "hotel, handles TripRequested",
                        "car, handles TripRequested",
                        "trip, handles RoomReserved",
                        "trip, handles CarReserved");
    }
}
