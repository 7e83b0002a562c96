package dev.example.trips.hotel;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Exists from the first event about a trip, even if the trip gets no room. */
@Entity
class Reservation {
    @Id
    UUID tripId;

    @Nullable
    String tenant;

    /** Null while the trip holds no room. */
    @ManyToOne
    @Nullable
    Hotel hotel;

    protected Reservation() {}

    Reservation(UUID tripId, @Nullable String tenant) {
        this.tripId = tripId;
        this.tenant = tenant;
    }
}
