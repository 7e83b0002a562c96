package dev.paysaga.saga.relay;

import static dev.paysaga.saga.relay.RelayFixture.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

final class RelayHealthIT {

    private static final String MISSING = "org/example/Missing";

    /** As with two incompatible versions of libraries: each attempt fails at the first rows. */
    @Test
    void relays_that_fail_repeatedly_are_down_with_a_reason() {
        try (var outbox = new RelayFixture()) {
            outbox.append("key", 1);
            List<RelayHealth> replicas =
                    Stream.generate(() -> broken(outbox)).limit(2).toList();

            soon().until(() -> replicas.stream().allMatch(RelayHealthIT::isDownForWhatIsMissing));
            // Also between attempts, and while the other replica tries.
            await().during(Duration.ofSeconds(8))
                    .atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofMillis(10))
                    .until(() -> replicas.stream().allMatch(RelayHealthIT::isDownForWhatIsMissing));
            assertThat(outbox.isQuiet()).isFalse();
        }
    }

    private static boolean isDownForWhatIsMissing(RelayHealth relay) {
        Health health = relay.health();
        return health.getStatus().equals(Status.DOWN)
                && String.valueOf(health.getDetails().get("reason")).endsWith("NoClassDefFoundError: " + MISSING);
    }

    private static RelayHealth broken(RelayFixture outbox) {
        OutboxRelay relay = outbox.newRelay(outbox.database.url(), new BrokenMeters(), List.of());
        relay.start();
        return new RelayHealth(relay, Duration.ofMinutes(10));
    }

    /** Its counter of rows sent by query fails like a missing class. */
    private static final class BrokenMeters extends SimpleMeterRegistry {

        @Override
        protected Counter newCounter(Meter.Id id) {
            if (!id.getName().equals("paysaga.outbox.healed")) {
                return super.newCounter(id);
            }
            return new Counter() {
                @Override
                public void increment(double amount) {
                    throw new NoClassDefFoundError(MISSING);
                }

                @Override
                public double count() {
                    return 0;
                }

                @Override
                public Meter.Id getId() {
                    return id;
                }
            };
        }
    }
}
