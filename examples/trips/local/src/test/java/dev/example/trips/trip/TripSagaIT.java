package dev.example.trips.trip;

import static org.assertj.core.api.Assertions.assertThat;

import dev.example.trips.car.CarApplication;
import dev.example.trips.hotel.HotelApplication;
import dev.paysaga.testkit.Applications;
import dev.paysaga.testkit.RunningApplications;
import dev.paysaga.testkit.Sagas;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Runs the three services' real handlers on PostgreSQL, without Kafka. */
final class TripSagaIT {

    @AutoClose
    static final Applications SERVICES =
            Applications.of(TripApplication.class, HotelApplication.class, CarApplication.class);

    @Test
    void a_trip_gets_a_room_and_a_car_or_neither() {
        Sagas.Coverage coverage =
                Sagas.inEveryOrder(SERVICES, saga -> request(saga, "Lisbon"), TripSagaIT::allOrNothing);

        assertThat(coverage.complete()).isTrue();
    }

    @Test
    void a_trip_with_timely_answers_is_confirmed() {
        Sagas.inOrder(
                "",
                SERVICES,
                saga -> request(saga, "Lisbon"),
                saga -> assertThat(trips(saga, "CONFIRMED")).isOne());
    }

    @Test
    void a_trip_without_a_car_keeps_no_room() {
        Sagas.inEveryOrder(SERVICES, saga -> request(saga, "Venice"), saga -> {
            allOrNothing(saga);
            assertThat(trips(saga, "CANCELED")).isOne();
        });
    }

    static void request(RunningApplications saga, String city) {
        saga.bean(TripSaga.class).start("acme", city);
    }

    static void allOrNothing(RunningApplications saga) {
        int confirmed = trips(saga, "CONFIRMED");
        assertThat(trips(saga, "PENDING")).as("pending trips").isZero();
        assertThat(saga.events("TripConfirmed")).as("confirmations").hasSize(confirmed);
        assertThat(number(saga, HotelApplication.class, "select 3000 - sum(free_rooms) from hotel"))
                .as("rooms taken")
                .isEqualTo(confirmed);
        assertThat(number(saga, CarApplication.class, "select 1002 - sum(free_cars) from station"))
                .as("cars taken")
                .isEqualTo(confirmed);
    }

    static int trips(RunningApplications saga, String status) {
        return number(saga, TripApplication.class, "select count(*) from trip where status = '" + status + "'");
    }

    private static int number(RunningApplications saga, Class<?> service, String query) {
        return saga.jdbc(service).sql(query).query(Integer.class).single();
    }
}
