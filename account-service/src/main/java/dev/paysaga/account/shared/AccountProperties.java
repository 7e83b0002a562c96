package dev.paysaga.account.shared;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.convert.DurationUnit;

/**
 * Settings of account-service, prefix {@code account}.
 *
 * @param refundPauses pauses after the first and the second refusal of a refund; the third attempt is the last one
 * @param refundPoll how often to look for refunds whose next attempt is due. The pause grows by up to a second while there are none
 * @param holdOverdue how old a hold must be to get a work order
 * @param holdPoll how often to look for overdue holds
 * @param rollup how often to add new transfers to the sums that balances and reconciliation read. The pause grows up to fivefold
 *     while there are none
 * @param ledgerCheck time from the end of one check of the whole ledger to the start of the next
 * @param walletIdPattern regular expression that the whole id of a new wallet must match, to enforce opaque ids; none by default
 * @param lineDetailRetention how long a bank line's reference, text and counterparty are kept after the line is closed
 * @param payerRetention how long a payment's method, brand, last four digits and e-mail address are kept after its order; at least 30d, and without limit by default
 */
@ConfigurationProperties("account")
public record AccountProperties(
        @DefaultValue({"5s", "30s"}) List<Duration> refundPauses,
        @DefaultValue("500ms") Duration refundPoll,
        @DefaultValue("15m") Duration holdOverdue,
        @DefaultValue("30s") Duration holdPoll,
        @DefaultValue("2s") Duration rollup,
        @DefaultValue("1h") Duration ledgerCheck,
        @Nullable Pattern walletIdPattern,
        @DefaultValue("400d") Duration lineDetailRetention,
        @DurationUnit(ChronoUnit.DAYS) @Nullable Duration payerRetention) {

    public AccountProperties {
        if (refundPauses.size() != 2) {
            throw new IllegalArgumentException(
                    "account.refund-pauses must have two values: a refund has three attempts");
        }
        if (lineDetailRetention.isNegative()) {
            throw new IllegalArgumentException("account.line-detail-retention must not be negative");
        }
        // "6m" means minutes, and an erasure cannot be undone.
        if (payerRetention != null && payerRetention.toDays() < 30) {
            throw new IllegalArgumentException(
                    "account.payer-retention must be at least 30d. Give it in days, such as 730d");
        }
        refundPauses = List.copyOf(refundPauses);
    }
}
