package dev.example.trips.hotel;

import dev.paysaga.saga.inbox.EventHandler;
import dev.paysaga.saga.inbox.ReceivedEvent;
import dev.paysaga.saga.outbox.EventPublisher;
import jakarta.persistence.EntityManager;
import java.util.UUID;
import org.springframework.stereotype.Service;

/** Needs no locks: if two handlers change a hotel at once, one of them is repeated. */
@Service
class Rooms {
    record TripRequested(UUID tripId, String city) {}

    record TripCanceled(UUID tripId) {}

    record RoomReserved(UUID tripId) {}

    record RoomRefused(UUID tripId) {}

    record RoomReleased(UUID tripId) {}

    private final EntityManager entities;
    private final EventPublisher events;

    Rooms(EntityManager entities, EventPublisher events) {
        this.entities = entities;
        this.events = events;
    }

    @EventHandler(topic = "trip-requests")
    void reserve(TripRequested trip, ReceivedEvent received) {
        if (entities.find(Reservation.class, trip.tripId()) != null) {
            return; // The cancellation came first.
        }
        Reservation reservation = create(trip.tripId(), received);
        Hotel hotel = entities.find(Hotel.class, trip.city());
        if (hotel == null || hotel.freeRooms == 0) {
            events.publish("hotel-events", trip.tripId(), new RoomRefused(trip.tripId()));
        } else {
            hotel.freeRooms--;
            reservation.hotel = hotel;
            events.publish("hotel-events", trip.tripId(), new RoomReserved(trip.tripId()));
        }
    }

    /** The compensation. It can overtake the request, which is in another topic. */
    @EventHandler(topic = "trip-outcomes")
    void release(TripCanceled trip, ReceivedEvent received) {
        Reservation reservation = entities.find(Reservation.class, trip.tripId());
        if (reservation == null) {
            create(trip.tripId(), received);
        } else if (reservation.hotel != null) {
            reservation.hotel.freeRooms++;
            reservation.hotel = null;
            events.publish("hotel-events", trip.tripId(), new RoomReleased(trip.tripId()));
        }
    }

    private Reservation create(UUID tripId, ReceivedEvent received) {
        var reservation = new Reservation(tripId, received.headers().get("tenant"));
        entities.persist(reservation);
        return reservation;
    }
}
