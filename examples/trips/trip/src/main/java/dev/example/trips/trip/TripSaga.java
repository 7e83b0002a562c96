package dev.example.trips.trip;

import dev.example.trips.trip.Trip.Status;
import dev.paysaga.saga.deadline.Deadlines;
import dev.paysaga.saga.inbox.EventHandler;
import dev.paysaga.saga.outbox.EventPublisher;
import java.time.Duration;
import java.util.UUID;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Confirms a trip that has a room and a car. Cancels it after a refusal, or at the deadline. */
@Service
class TripSaga {
    record TripRequested(UUID tripId, String city) {}

    record TripConfirmed(UUID tripId) {}

    record TripCanceled(UUID tripId, String reason) {}

    record TripTimedOut(UUID tripId) {}

    // Other services' events. Each service declares the types and fields that it reads.
    record RoomReserved(UUID tripId) {}

    record RoomRefused(UUID tripId) {}

    record CarReserved(UUID tripId) {}

    record CarRefused(UUID tripId) {}

    private final Trips trips;
    private final EventPublisher events;
    private final Deadlines deadlines;
    private final Duration deadline;

    TripSaga(Trips trips, EventPublisher events, Deadlines deadlines, @Value("${trips.deadline}") Duration deadline) {
        this.trips = trips;
        this.events = events;
        this.deadlines = deadlines;
        this.deadline = deadline;
    }

    @Transactional
    Trip start(String tenant, String city) {
        Trip trip = trips.save(new Trip(tenant, city));
        events.setHeader("tenant", tenant);
        events.publish("trip-requests", trip.id, new TripRequested(trip.id, city));
        deadlines.schedule("trip-outcomes", trip.id, "answers", deadline, new TripTimedOut(trip.id));
        return trip;
    }

    @EventHandler(topic = "hotel-events")
    void on(RoomReserved event) {
        Trip trip = trips.findById(event.tripId()).orElseThrow();
        trip.hasRoom = true;
        confirmIfComplete(trip);
    }

    @EventHandler(topic = "car-events")
    void on(CarReserved event) {
        Trip trip = trips.findById(event.tripId()).orElseThrow();
        trip.hasCar = true;
        confirmIfComplete(trip);
    }

    @EventHandler(topic = "hotel-events")
    void on(RoomRefused event) {
        cancel(event.tripId(), "no room");
    }

    @EventHandler(topic = "car-events")
    void on(CarRefused event) {
        cancel(event.tripId(), "no car");
    }

    @EventHandler(topic = "trip-outcomes")
    void on(TripTimedOut event) {
        cancel(event.tripId(), "no answer in time");
    }

    private void confirmIfComplete(Trip trip) {
        if (trip.hasRoom && trip.hasCar) {
            end(trip, Status.CONFIRMED, new TripConfirmed(trip.id));
        }
    }

    /** Both services get the cancellation, even one that has not answered. So a late answer needs no further step. */
    private void cancel(UUID id, String reason) {
        end(trips.findById(id).orElseThrow(), Status.CANCELED, new TripCanceled(id, reason));
    }

    /** The first outcome is final. */
    private void end(Trip trip, Status status, Record outcome) {
        if (trip.status == Status.PENDING) {
            deadlines.cancel("trip-outcomes", trip.id, "answers");
            trip.status = status;
            events.publish("trip-outcomes", trip.id, outcome);
        }
    }
}
