package dev.example.trips.car;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.ManyToOne;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Exists from the first event about a trip, even if the trip gets no car. */
@Entity
class Reservation {
    @Id
    UUID tripId;

    @Nullable
    String tenant;

    /** Null while the trip holds no car. */
    @ManyToOne
    @Nullable
    Station station;

    protected Reservation() {}

    Reservation(UUID tripId, @Nullable String tenant) {
        this.tripId = tripId;
        this.tenant = tenant;
    }
}
