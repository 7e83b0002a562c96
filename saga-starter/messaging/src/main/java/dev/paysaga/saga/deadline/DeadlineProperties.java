package dev.paysaga.saga.deadline;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.Assert;

/**
 * When deadlines fire.
 *
 * @param maxGrace After an outage or a restart, a deadline's time counts again, but for no longer than this. Keep it below the
 *     usual time between restarts. It applies to deadlines that are scheduled from now on.
 */
@ConfigurationProperties("saga.deadlines")
record DeadlineProperties(@DefaultValue("10m") Duration maxGrace) {
    DeadlineProperties {
        Assert.isTrue(
                !maxGrace.isNegative() && maxGrace.compareTo(Duration.ofDays(1)) <= 0,
                "saga.deadlines.max-grace must be between 0s and 1d");
    }
}
