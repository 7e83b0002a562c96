package dev.paysaga.console.finance;

import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A line of a statement. In a preview, it has no id and no status yet. */
public record LineItem(
        @Nullable UUID lineId,
        @Nullable String source,
        @Nullable String currency,
        LocalDate bookingDate,
        long amount,
        long fee,
        String kind,
        @Nullable String category,
        @Nullable String reference,
        @Nullable String text,
        @Nullable String counterparty,
        @Nullable String status,
        @Nullable UUID matchId,
        @Nullable UUID workOrderId,
        @Nullable String orderReference) {

    public record Page(List<LineItem> lines, boolean hasMore) {}

    /** Whether a rule of its source has posted it. */
    public boolean isUnrelated() {
        return "MATCHED".equals(status) && matchId == null && kind.equals("OTHER");
    }

    public String details() {
        return Stream.of(orderReference, kind.equals("OTHER") ? category : null, counterparty, reference, text)
                .filter(Objects::nonNull)
                .distinct()
                .collect(Collectors.joining(" · "));
    }
}
