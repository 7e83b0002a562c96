package dev.paysaga.saga.approval;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * How much one person may decide alone within 24 hours. {@link Allowances} keeps the sums.
 *
 * @param byUnit empty for no limits; otherwise a missing unit has the limit 0
 */
public record ApprovalLimits(Map<String, Long> byUnit) {

    public static final ApprovalLimits NONE = new ApprovalLimits(Map.of());

    /** Spring Boot reads the keys of environment variables in lower case. */
    public ApprovalLimits {
        var limits = new HashMap<String, Long>();
        byUnit.forEach((unit, limit) -> {
            if (!unit.matches("[A-Za-z]{3}") || limit < 0) {
                throw new IllegalArgumentException("saga.ops.approval-limits needs a three-letter code and at least 0,"
                        + " such as EUR=1000.00. Correct the one for " + unit);
            }
            limits.merge(unit.toUpperCase(Locale.ROOT), limit, Math::min);
        });
        byUnit = Map.copyOf(limits);
    }

    /** Whether this stake alone is above the limit. To decide a request, use {@link Allowances#tryUse}. */
    public boolean areExceededBy(Stake stake) {
        long limit = byUnit.getOrDefault(stake.unit(), 0L);
        return !byUnit.isEmpty() && (stake.value() > limit || stake.value() < -limit);
    }
}
