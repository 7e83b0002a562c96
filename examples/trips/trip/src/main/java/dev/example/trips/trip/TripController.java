package dev.example.trips.trip;

import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import java.net.URI;
import java.util.List;
import java.util.UUID;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;

@RestController
class TripController {
    /** This example has no login. A real service takes the tenant from the authenticated user. */
    static final String TENANT = "Tenant";

    record TripRequest(
            @NotNull @Pattern(regexp = "[\\p{L} .'-]{1,100}")
            String city) {}

    record TripView(UUID id, String city, Trip.Status status) {
        TripView(Trip trip) {
            this(trip.id, trip.city, trip.status);
        }
    }

    private final TripSaga saga;
    private final Trips trips;

    TripController(TripSaga saga, Trips trips) {
        this.saga = saga;
        this.trips = trips;
    }

    /** A repeated request with the same Idempotency-Key gets the first response, and does not reach this method. */
    @PostMapping("/trips")
    ResponseEntity<TripView> request(
            @RequestHeader(TENANT) @Pattern(regexp = "[\\w-]{1,50}") String tenant,
            @Valid @RequestBody TripRequest request) {
        Trip trip = saga.start(tenant, request.city());
        return ResponseEntity.created(URI.create("/trips/" + trip.id)).body(new TripView(trip));
    }

    @GetMapping("/trips")
    List<TripView> newest(@RequestHeader(TENANT) String tenant) {
        return trips.findTop100ByTenantOrderByRequestedAtDesc(tenant).stream()
                .map(TripView::new)
                .toList();
    }

    @GetMapping("/trips/{id}")
    ResponseEntity<TripView> find(@RequestHeader(TENANT) String tenant, @PathVariable UUID id) {
        return ResponseEntity.of(trips.findByIdAndTenant(id, tenant).map(TripView::new));
    }
}
