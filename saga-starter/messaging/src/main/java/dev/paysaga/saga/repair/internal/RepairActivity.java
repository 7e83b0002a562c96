package dev.paysaga.saga.repair.internal;

import dev.paysaga.saga.repair.internal.RepairTopic.Message;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/** A service whose events wait for a repair keeps writing notices to the repair topic, so that other services suspend their time-outs. */
public final class RepairActivity {

    static final Duration INTERVAL = Duration.ofSeconds(5);

    /** Intervals without a message after which the repair is over. */
    private static final int QUIET = 3;

    /** In a row: a repair that is stuck must not suspend time-outs for good. */
    private static final long MOST_NOTICES = Duration.ofHours(1).dividedBy(INTERVAL);

    private final String service;
    private final RepairTopic repairs;
    private final AtomicBoolean delayed = new AtomicBoolean();

    private volatile boolean watched;
    private volatile int quietFor = QUIET;
    private long delayedFor;
    private @Nullable List<Message> seen;

    RepairActivity(String service, RepairTopic repairs) {
        this.service = service;
        this.repairs = repairs;
    }

    /** Whether a repair delays any service. */
    public boolean isUnderWay() {
        watched = true;
        return quietFor < QUIET;
    }

    /** To be called repeatedly while a repair delays this service. */
    void delays() {
        delayed.set(true);
    }

    /** To be called once per interval, by one thread. */
    void exchange() {
        boolean news = false;
        try {
            delayedFor = delayed.getAndSet(false) ? delayedFor + 1 : 0;
            boolean notice = delayedFor > 0 && delayedFor <= MOST_NOTICES;
            if ((notice || watched) && repairs.read() instanceof List<Message> messages) {
                news = seen != null && !messages.isEmpty() && !seen.contains(messages.getLast());
                seen = messages;
                if (notice) {
                    repairs.write(List.of(new Message(UUID.randomUUID(), service, "", false, null, null, null)));
                }
            }
        } catch (KafkaException e) {
            // An outage of Kafka suspends time-outs, too.
        }
        quietFor = news ? 0 : Math.min(quietFor + 1, QUIET);
    }
}
