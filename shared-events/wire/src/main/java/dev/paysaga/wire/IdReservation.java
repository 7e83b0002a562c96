package dev.paysaga.wire;

import dev.paysaga.wire.SchemaIdStore.Entry;
import java.time.Duration;
import java.time.Instant;

/**
 * An empty schema that a refill imports first. A registry continues after its highest id, so no new schema can then take an id that
 * another service has yet to restore. The id derives from the time: it exceeds those of earlier refills, and dates this one.
 */
final class IdReservation {

    /** Of all subjects that a refill adds, so that one permission covers them. */
    static final String SUBJECT_PREFIX = "paysaga-refill-";

    private static final Instant EPOCH = Instant.parse("2026-01-01T00:00:00Z");
    private static final int FIRST_ID = 1_000_000;

    /** Ids have 31 bits, which last for 40 years at this rate. */
    private static final int IDS_PER_MINUTE = 100;

    private IdReservation() {}

    /** The same for all services within one minute. */
    static Entry at(Instant time) {
        long minutes = Duration.between(EPOCH, time).toMinutes();
        int id = Math.clamp(FIRST_ID + minutes * IDS_PER_MINUTE, FIRST_ID, Integer.MAX_VALUE - FIRST_ID);
        return new Entry(id, SUBJECT_PREFIX + id, "{\"type\":\"record\",\"name\":\"Refill" + id + "\",\"fields\":[]}");
    }
}
