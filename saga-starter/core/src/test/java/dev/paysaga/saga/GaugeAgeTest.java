package dev.paysaga.saga;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MockClock;
import io.micrometer.core.instrument.simple.SimpleConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

final class GaugeAgeTest {

    private final MockClock clock = new MockClock();
    private final MeterRegistry meters = new SimpleMeterRegistry(SimpleConfig.DEFAULT, clock);

    @Test
    void the_age_grows_from_startup_until_the_gauges_are_refreshed() {
        var healthy = new GaugeAge(meters, "healthy");
        var unused = new GaugeAge(meters, "hanging");

        clock.addSeconds(700);
        healthy.reset();
        clock.addSeconds(5);

        assertThat(age("healthy")).isEqualTo(5);
        assertThat(age("hanging")).isEqualTo(705);
    }

    private double age(String gauges) {
        return meters.get("paysaga.gauges.age").tag("gauges", gauges).gauge().value();
    }
}
