package dev.example.trips.trip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.example.trips.hotel.ForgetfulRooms;
import dev.example.trips.hotel.HotelApplication;
import dev.paysaga.saga.deadline.Deadlines;
import dev.paysaga.saga.inbox.EventHandler;
import dev.paysaga.saga.outbox.EventPublisher;
import dev.paysaga.testkit.Applications;
import dev.paysaga.testkit.RunningApplications;
import dev.paysaga.testkit.Sagas;
import java.time.Duration;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Test;

/** Shows that the saga's test finds faults which a test of the usual order misses. */
final class PlantedFaultsIT {

    @Test
    void a_forgotten_cancellation_that_overtakes_its_request_is_found() {
        String order = find(HotelApplication.class, "rooms", ForgetfulRooms.class, "[rooms taken]");

        assertThat(order).containsSubsequence("hotel TripCanceled", "hotel TripRequested");
    }

    @Test
    void a_late_answer_that_is_not_compensated_is_found() {
        String order = find(TripApplication.class, "tripSaga", SilentTimeOut.class, "[rooms taken]");

        assertThat(order).containsSubsequence("trip TripTimedOut", "trip RoomReserved");
    }

    @Test
    void answers_in_the_other_order_that_confirm_twice_are_found() {
        String order = find(TripApplication.class, "tripSaga", HastyConfirmation.class, "Expected size: 1 but was: 2");

        assertThat(order).containsSubsequence("trip CarReserved", "trip RoomReserved");
    }

    /** Returns the order that the failure names, after checking that it repeats the failure. */
    private static String find(Class<?> service, String bean, Class<?> faulty, String symptom) {
        ThrowingConsumer<RunningApplications> stimulus = saga -> TripSagaIT.request(saga, "Lisbon");
        try (Applications services = TripSagaIT.SERVICES.with(service, context -> context.registerBean(bean, faulty))) {
            Sagas.inOrder("", services, stimulus, TripSagaIT::allOrNothing);

            AssertionError found = catchThrowableOfType(
                    AssertionError.class, () -> Sagas.inEveryOrder(services, stimulus, TripSagaIT::allOrNothing));
            assertThat(found).hasMessageContaining(symptom);
            System.out.println(found.getMessage());

            String repeat = found.getMessage().lines().toList().getLast();
            String order = repeat.split("\"")[1];
            assertThat(catchThrowableOfType(
                            AssertionError.class,
                            () -> Sagas.inOrder(order, services, stimulus, TripSagaIT::allOrNothing)))
                    .hasMessageContainingAll(symptom, repeat);
            return order;
        }
    }

    /** Without any answer it sees nothing to compensate, and publishes no cancellation. */
    static class SilentTimeOut extends TripSaga {
        private final Trips trips;

        SilentTimeOut(Trips trips, EventPublisher events, Deadlines deadlines) {
            super(trips, events, deadlines, Duration.ofSeconds(30));
            this.trips = trips;
        }

        @Override
        @EventHandler(topic = "trip-outcomes")
        void on(TripTimedOut event) {
            Trip trip = trips.findById(event.tripId()).orElseThrow();
            if (trip.hasRoom || trip.hasCar) {
                super.on(event);
            } else {
                trip.status = Trip.Status.CANCELED;
            }
        }
    }

    /** Takes the car for the last answer. */
    static class HastyConfirmation extends TripSaga {
        private final Trips trips;
        private final EventPublisher events;

        HastyConfirmation(Trips trips, EventPublisher events, Deadlines deadlines) {
            super(trips, events, deadlines, Duration.ofSeconds(30));
            this.trips = trips;
            this.events = events;
        }

        @Override
        @EventHandler(topic = "car-events")
        void on(CarReserved event) {
            super.on(event);
            if (trips.findById(event.tripId()).orElseThrow().status == Trip.Status.PENDING) {
                events.publish("trip-outcomes", event.tripId(), new TripConfirmed(event.tripId()));
            }
        }
    }
}
