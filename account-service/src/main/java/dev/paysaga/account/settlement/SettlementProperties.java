package dev.paysaga.account.settlement;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.Assert;

/**
 * Settings of settlement, prefix {@code account.settlement}.
 *
 * @param grace how long an imported line waits for its transfer before it is posted to suspense
 * @param poll how often to look for new lines and transfers to match
 * @param fetchInterval how often to read each provider's balance transactions
 * @param pauseFactor imports and matching pause this many times as long as they work, so that payments keep the CPU and the disk; 0 for no pauses
 */
@ConfigurationProperties("account.settlement")
public record SettlementProperties(
        @DefaultValue("3d") Duration grace,
        @DefaultValue("1s") Duration poll,
        @DefaultValue("1h") Duration fetchInterval,
        @DefaultValue("2") int pauseFactor) {

    public SettlementProperties {
        Assert.isTrue(!grace.isNegative(), "account.settlement.grace must not be negative");
        Assert.isTrue(poll.toMillis() > 0, "account.settlement.poll must be positive");
        Assert.isTrue(fetchInterval.isPositive(), "account.settlement.fetch-interval must be positive");
        Assert.isTrue(pauseFactor >= 0, "account.settlement.pause-factor must not be negative");
    }
}
