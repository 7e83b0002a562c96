package dev.paysaga.saga.inbox;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.util.StringUtils;

/** Logs the first ignored event of each topic and type. */
final class IgnoredTypes {

    /** Limits the memory for types that a producer makes up. */
    private static final int MOST_REPORTED = 1_000;

    private static final Logger log = LoggerFactory.getLogger(IgnoredTypes.class);

    private final Set<List<String>> reported = ConcurrentHashMap.newKeySet();

    /** Only a type that the service does not know is a warning: its producer may have been deployed first. */
    void report(InboxRecord event, String reason) {
        String type = StringUtils.truncate(JsonEvent.typeOf(event.received().body()), 200);
        if (reported.size() < MOST_REPORTED && reported.add(List.of(event.topic(), type))) {
            log.atLevel(event.body() instanceof JsonEvent ? Level.WARN : Level.DEBUG)
                    .log(
                            "Ignoring events of type {} in the topic {}: {}. The first one is {}, published {}."
                                    + " To handle them later, add a method and reset the consumer group's offsets",
                            type,
                            event.topic(),
                            reason,
                            event.place(),
                            event.time() == null ? "at an unknown time" : event.time());
        }
    }
}
