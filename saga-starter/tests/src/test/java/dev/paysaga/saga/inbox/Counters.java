package dev.paysaga.saga.inbox;

import dev.paysaga.wire.EventCatalog;
import dev.paysaga.wire.EventRoute;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.avro.Schema;
import org.apache.avro.specific.SpecificRecord;

/** The language of the tests. */
public final class Counters implements EventCatalog {

    public static final String BUMPS = "bumps";
    public static final String UNDOS = "undos";

    /** Bumps that others want. */
    public static final String WISHES = "wishes";

    /** Like {@link #WISHES}. */
    public static final String MORE_WISHES = "more-wishes";

    public static final String COUNTS = "counts";

    private final String alsoOpen;

    public Counters() {
        this("");
    }

    /** @param alsoOpen a further topic to which others write */
    public Counters(String alsoOpen) {
        this.alsoOpen = alsoOpen;
    }

    /** The id of a counter. */
    public static UUID counter(int n) {
        return new UUID(0x0190_0000_0000_7000L, 0x8000_0000_0000_0000L | n);
    }

    @Override
    public EventRoute route(SpecificRecord event) {
        return switch (event) {
            case Bumped bumped ->
                new EventRoute(BUMPS, "counter", bumped.counter().toString(), Map.of());
            case Counted counted ->
                new EventRoute(COUNTS, "counter", counted.counter().toString(), Map.of());
            default -> throw new IllegalArgumentException(event + " is no event of the counters");
        };
    }

    @Override
    public Collection<Schema> schemasOf(String topic) {
        return switch (topic) {
            case BUMPS, UNDOS, WISHES, MORE_WISHES -> List.of(Bumped.SCHEMA$);
            case COUNTS -> List.of(Counted.SCHEMA$);
            default -> List.of();
        };
    }

    @Override
    public boolean isOpen(String topic) {
        return topic.equals(WISHES) || topic.equals(MORE_WISHES) || topic.equals(alsoOpen);
    }
}
