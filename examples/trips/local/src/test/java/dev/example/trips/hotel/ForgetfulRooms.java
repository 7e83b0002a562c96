package dev.example.trips.hotel;

import dev.paysaga.saga.inbox.EventHandler;
import dev.paysaga.saga.inbox.ReceivedEvent;
import dev.paysaga.saga.outbox.EventPublisher;
import jakarta.persistence.EntityManager;

/** A planted fault: it forgets a cancellation that overtakes its request. */
public class ForgetfulRooms extends Rooms {
    private final EntityManager entities;

    ForgetfulRooms(EntityManager entities, EventPublisher events) {
        super(entities, events);
        this.entities = entities;
    }

    @Override
    @EventHandler(topic = "trip-outcomes")
    void release(TripCanceled trip, ReceivedEvent received) {
        if (entities.find(Reservation.class, trip.tripId()) != null) {
            super.release(trip, received);
        }
    }
}
