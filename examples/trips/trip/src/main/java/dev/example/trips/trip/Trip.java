package dev.example.trips.trip;

import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import java.time.Instant;
import java.util.UUID;

@Entity
class Trip {
    enum Status {
        PENDING,
        CONFIRMED,
        CANCELED
    }

    @Id
    UUID id;

    String tenant;
    String city;
    Instant requestedAt = Instant.now();
    boolean hasRoom;
    boolean hasCar;

    @Enumerated(EnumType.STRING)
    Status status = Status.PENDING;

    protected Trip() {}

    Trip(String tenant, String city) {
        this.id = UUID.randomUUID();
        this.tenant = tenant;
        this.city = city;
    }
}
