package dev.example.trips.car;

import dev.paysaga.saga.inbox.EventHandler;
import dev.paysaga.saga.inbox.ReceivedEvent;
import dev.paysaga.saga.outbox.EventPublisher;
import jakarta.persistence.EntityManager;
import java.util.UUID;
import org.springframework.stereotype.Service;

/** Needs no locks: if two handlers change a station at once, one of them is repeated. */
@Service
class Cars {
    record TripRequested(UUID tripId, String city) {}

    record TripCanceled(UUID tripId) {}

    record CarReserved(UUID tripId) {}

    record CarRefused(UUID tripId) {}

    record CarReleased(UUID tripId) {}

    private final EntityManager entities;
    private final EventPublisher events;

    Cars(EntityManager entities, EventPublisher events) {
        this.entities = entities;
        this.events = events;
    }

    @EventHandler(topic = "trip-requests")
    void reserve(TripRequested trip, ReceivedEvent received) {
        if (entities.find(Reservation.class, trip.tripId()) != null) {
            return; // The cancellation came first.
        }
        Reservation reservation = create(trip.tripId(), received);
        Station station = entities.find(Station.class, trip.city());
        if (station == null || station.freeCars == 0) {
            events.publish("car-events", trip.tripId(), new CarRefused(trip.tripId()));
        } else {
            station.freeCars--;
            reservation.station = station;
            events.publish("car-events", trip.tripId(), new CarReserved(trip.tripId()));
        }
    }

    /** The compensation. It can overtake the request, which is in another topic. */
    @EventHandler(topic = "trip-outcomes")
    void release(TripCanceled trip, ReceivedEvent received) {
        Reservation reservation = entities.find(Reservation.class, trip.tripId());
        if (reservation == null) {
            create(trip.tripId(), received);
        } else if (reservation.station != null) {
            reservation.station.freeCars++;
            reservation.station = null;
            events.publish("car-events", trip.tripId(), new CarReleased(trip.tripId()));
        }
    }

    private Reservation create(UUID tripId, ReceivedEvent received) {
        var reservation = new Reservation(tripId, received.headers().get("tenant"));
        entities.persist(reservation);
        return reservation;
    }
}
