package dev.paysaga.console.finance;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** An open transfer that an unmatched statement line names or has the amount of. */
public record CandidateItem(
        UUID transferId, String kind, @Nullable String reference, long amount, LocalDate date, String account) {

    /** @param matched null from release 0.4.0 */
    public record Page(
            List<CandidateItem> transfers, @Nullable List<CandidateItem> matched) {}
}
