package dev.paysaga.saga.relay;

import java.time.Duration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/**
 * Whether announcements reach Kafka, and this replica's part in it. Not part of liveness or readiness: a restart does not bring Kafka
 * back, and the service accepts requests meanwhile.
 */
final class RelayHealth implements HealthIndicator {

    private final OutboxRelay relay;
    private final Duration alarmAfter;

    RelayHealth(OutboxRelay relay, Duration alarmAfter) {
        this.relay = relay;
        this.alarmAfter = alarmAfter;
    }

    @Override
    public Health health() {
        double lag = relay.lagSeconds();
        boolean late = lag > alarmAfter.toMillis() / 1000.0;
        RelayState state = relay.state();
        // The problem stays while the next attempt starts, and is cleared only when it succeeds.
        String problem = relay.problem();
        boolean down = late || problem != null || state == RelayState.FAILED || state == RelayState.STOPPED;
        Health.Builder health = down ? Health.down() : Health.up();
        health.withDetail("role", state).withDetail("lagSeconds", lag);
        if (problem != null) {
            health.withDetail("reason", problem);
        } else if (late) {
            health.withDetail(
                    "reason",
                    state == RelayState.LEADER || state == RelayState.STARTING
                            ? "waiting for " + relay.waitingFor()
                            : "no replica relays the outbox");
        }
        return health.build();
    }
}
