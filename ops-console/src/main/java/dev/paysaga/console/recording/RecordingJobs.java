package dev.paysaga.console.recording;

import dev.paysaga.console.shared.ConsoleProperties;
import java.time.Duration;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.stereotype.Component;

/** Deletes recorded events after their retention period. */
@Component
record RecordingJobs(EventStore events, GuestEventStore guestEvents, ConsoleProperties properties)
        implements SchedulingConfigurer {

    private static final Duration DELETE_EVERY = Duration.ofHours(1);

    @Override
    public void configureTasks(ScheduledTaskRegistrar registrar) {
        registrar.addFixedDelayTask(() -> events.deleteOld(properties.keepEvents()), DELETE_EVERY);
        registrar.addFixedDelayTask(() -> guestEvents.deleteOld(properties.keepEvents()), DELETE_EVERY);
    }
}
