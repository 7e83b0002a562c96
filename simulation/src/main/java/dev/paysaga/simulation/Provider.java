package dev.paysaga.simulation;

import dev.paysaga.account.provider.domain.Outcome;
import dev.paysaga.account.provider.domain.ProviderCall;
import dev.paysaga.account.provider.domain.Snapshot;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The provider of one payment, and the network between it and account-service.
 *
 * @param responses what it replays, by idempotency key
 * @param sending the call that the worker has committed and is about to send
 * @param paused the snapshot of a worker that has paused before its commit, as long as it can still commit
 * @param delayed requests that are still in the network
 * @param unfinished requests that got a stored 500 and will take effect anyway
 * @param faults how many have happened
 * @param misreported whether the worker has failed a capture although the money was no longer held
 * @param lost a page with the order's number that a restore has lost; null if there is none
 */
record Provider(
        ProviderBooks books,
        Map<UUID, Outcome> responses,
        @Nullable ProviderCall sending,
        @Nullable Snapshot paused,
        List<ProviderCall> delayed,
        List<ProviderCall> unfinished,
        int faults,
        boolean misreported,
        Pocket pocket,
        @Nullable LostPage lost) {

    static final Provider NEW =
            new Provider(ProviderBooks.NEW, Map.of(), null, null, List.of(), List.of(), 0, false, Pocket.EMPTY, null);

    Provider with(LostPage next) {
        return new Provider(books, responses, sending, paused, delayed, unfinished, faults, misreported, pocket, next);
    }
}
