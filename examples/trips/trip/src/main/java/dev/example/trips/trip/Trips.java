package dev.example.trips.trip;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.data.jpa.repository.JpaRepository;

interface Trips extends JpaRepository<Trip, UUID> {
    Optional<Trip> findByIdAndTenant(UUID id, String tenant);

    List<Trip> findTop100ByTenantOrderByRequestedAtDesc(String tenant);
}
