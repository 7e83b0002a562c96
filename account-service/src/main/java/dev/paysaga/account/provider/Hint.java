package dev.paysaga.account.provider;

import dev.paysaga.account.provider.domain.Snapshot;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A reason to inquire about a payment. Match it only against payments of the provider account that reported it.
 *
 * @param eventId the same for each repetition
 * @param references ids of the payment's page, payment or charge, as in snapshots
 * @param orderId the order, if the provider returned it; a payment's id is not known before the first inquiry that shows it
 * @param reached HELD or CAPTURED, if that is all the event reports; no inquiry follows once a snapshot has shown it. Null otherwise
 * @param partial whether it names only an object that no snapshot may have shown yet; if it matches no payment, the changes are listed early
 */
public record Hint(
        String eventId,
        Set<String> references,
        @Nullable UUID orderId,
        Snapshot.@Nullable Status reached,
        boolean partial) {
    public Hint {
        references = Set.copyOf(references);
    }

    public Hint(String eventId, Set<String> references, @Nullable UUID orderId, Snapshot.@Nullable Status reached) {
        this(eventId, references, orderId, reached, false);
    }
}
