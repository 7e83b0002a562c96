package dev.paysaga.console.finance;

import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** An open transfer that an unmatched statement line names or has the amount of. */
public record CandidateItem(
        UUID transferId, String kind, @Nullable String reference, long amount, LocalDate date, String account) {

    public record Page(List<CandidateItem> transfers) {}
}
