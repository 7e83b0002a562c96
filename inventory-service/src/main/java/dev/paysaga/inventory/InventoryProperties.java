package dev.paysaga.inventory;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the inventory service, prefix {@code inventory}.
 *
 * @param reservationOverdue age at which a reservation that is neither committed nor released gets a work order
 * @param cardReservationOverdue age at which the reservation of a card order gets a work order; its
 *     authorization can last 30 days
 * @param reservationPoll how often the service looks for such reservations
 * @param stockSums how often changes of stock are added to the sums that reconciliation reads. The pause grows up to fivefold while
 *     there are none
 * @param stockCheck time from the end of one check of those sums against all rows to the start of the next
 */
@ConfigurationProperties("inventory")
public record InventoryProperties(
        @DefaultValue("15m") Duration reservationOverdue,
        @DefaultValue("31d") Duration cardReservationOverdue,
        @DefaultValue("30s") Duration reservationPoll,
        @DefaultValue("2s") Duration stockSums,
        @DefaultValue("1h") Duration stockCheck) {}
