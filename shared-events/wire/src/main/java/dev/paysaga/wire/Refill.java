package dev.paysaga.wire;

import dev.paysaga.wire.SchemaIdStore.Entry;
import io.confluent.kafka.schemaregistry.client.rest.exceptions.RestClientException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Restores schemas under their original ids, behind an {@link IdReservation}. */
final class Refill {

    /** How long after a refill other services are expected to restore their schemas, too. */
    private static final int MINUTES_FOR_OTHERS = 5;

    private static final Logger log = LoggerFactory.getLogger(Refill.class);

    private final RegistryApi registry;
    private final SchemaImport imports;
    private final InstantSource clock;
    private volatile @Nullable Entry lastReservation;

    Refill(RegistryApi registry, SchemaImport imports, InstantSource clock) {
        this.registry = registry;
        this.imports = imports;
        this.clock = clock;
    }

    /**
     * @param missing in the order of their ids, which becomes that of their versions
     * @return why it failed; null if it succeeded
     */
    @Nullable
    String restore(List<Entry> missing) {
        try {
            Entry last = lastReservation;
            if (last == null || !exists(last)) {
                Entry reservation = IdReservation.at(clock.instant());
                lastReservation = reservation;
                if (registry.schema(reservation.id()) == null) {
                    imports.add(List.of(reservation));
                }
            }
            imports.add(missing);
            return null;
        } catch (RestClientException e) {
            return "the import failed" + RegistryApi.status(e) + ": " + e.getMessage();
        } catch (IOException | RegistryUnavailable e) {
            return "the import failed: " + e.getMessage();
        }
    }

    /** Cleans up after an interrupted refill. A failure is only logged: a service must also work without access to modes. */
    void cleanUp(List<Entry> own) {
        List<String> subjects = Stream.concat(own.stream(), recentReservations())
                .map(Entry::subject)
                .distinct()
                .toList();
        try {
            for (String subject : subjects) {
                imports.cleanUp(subject);
            }
        } catch (IOException | RestClientException e) {
            log.atLevel(RegistryApi.isRefused(e) ? Level.DEBUG : Level.WARN)
                    .log(
                            "Could not check the schema registry for IMPORT modes of an interrupted refill: {}",
                            e.getMessage());
        }
    }

    /** Whether a service has just refilled the registry, which had this id before. */
    boolean isUnderWayFor(int id) {
        return recentReservations().anyMatch(reservation -> id > 0 && id < reservation.id() && exists(reservation));
    }

    /** The next minute allows for a clock that is ahead. */
    private Stream<Entry> recentReservations() {
        Instant now = clock.instant();
        return IntStream.rangeClosed(-1, MINUTES_FOR_OTHERS)
                .mapToObj(minutes -> IdReservation.at(now.minus(Duration.ofMinutes(minutes))));
    }

    private boolean exists(Entry reservation) {
        String found = registry.schema(reservation.id());
        return found != null && SchemaTexts.meanTheSame(found, reservation.schema());
    }
}
