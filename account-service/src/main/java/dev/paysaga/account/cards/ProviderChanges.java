package dev.paysaga.account.cards;

import dev.paysaga.account.cards.LostPaymentStore.Restore;
import dev.paysaga.account.cards.LostPaymentStore.ServerStart;
import dev.paysaga.account.provider.PaymentProvider;
import dev.paysaga.account.provider.ProviderFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Lists a provider's changes and turns them into hints, so that a lost callback only causes a delay. After a restore, lists its pages first. */
@Component
final class ProviderChanges {

    static final Duration INTERVAL = Duration.ofMinutes(15);

    /** Allows for the provider's clock, and for events that it lists late. Known events cause no inquiry. */
    private static final Duration OVERLAP = Duration.ofMinutes(10);

    private final ProviderAccountStore accounts;
    private final CardQueue queue;
    private final LostPaymentStore lost;
    private final ProviderMetrics metrics;
    private final CardProperties properties;

    ProviderChanges(
            ProviderAccountStore accounts,
            CardQueue queue,
            LostPaymentStore lost,
            ProviderMetrics metrics,
            CardProperties properties) {
        this.accounts = accounts;
        this.queue = queue;
        this.lost = lost;
        this.metrics = metrics;
        this.properties = properties;
    }

    /** After a failure, the next run starts from the same time. */
    void list(ProviderAccountStore.Access account, PaymentProvider provider) {
        List<Restore> restores = lost.unsearched(account.id());
        Optional<ServerStart> start = lost.beginSearch(account.id());
        boolean urgent = !account.keyRejected() && (!restores.isEmpty() || lost.isBehind(account.changesAt()));
        accounts.scheduleChanges(account, urgent ? properties.retryPause(5) : INTERVAL);
        // After a search the changes wait for the next run, so that replayed refund requests arrive before their hints.
        if (!restores.isEmpty() && search(account.id(), restores, provider)) {
            // The key can be a new one that is still marked as rejected.
            accounts.listChangesWithin(account.id(), properties.retryPause(5));
            return;
        }
        if (restores.isEmpty()) {
            start.ifPresent(begun -> search(account.id(), begun, provider));
        }
        try {
            String next = null;
            do {
                PaymentProvider.HintPage page =
                        read(next, at -> provider.changes(account.changesAt().minus(OVERLAP), at));
                page.hints().forEach(hint -> queue.hint(account.id(), hint));
                next = page.next();
            } while (next != null);
            accounts.changesListed(account);
        } catch (ProviderFailure e) {
            failed(account.id(), "changes", e);
        }
    }

    /** Stores the pages of the lost time spans for {@link LostPayments}. */
    private boolean search(UUID account, List<Restore> restores, PaymentProvider provider) {
        try {
            for (Restore restore : restores) {
                Instant from = lost.firstLostPage(restore).minus(OVERLAP);
                String next = null;
                do {
                    PaymentProvider.OrderPages found = read(
                            next,
                            at -> provider.pages(from, restore.restoredAt().plus(OVERLAP), at));
                    found.pages().stream()
                            .filter(page -> page.tag() == null || account.equals(page.tag()))
                            .forEach(page -> lost.add(account, restore, page));
                    next = found.next();
                } while (next != null);
                lost.searched(account, restore);
            }
            queue.retryPages(account);
            return true;
        } catch (ProviderFailure e) {
            failed(account, "pages", e);
            return false;
        }
    }

    /**
     * Goes back to the first page that the database has, which takes one request after an ordinary restart. Pages without this account's tag
     * are left alone: another installation may have created them.
     */
    private void search(UUID account, ServerStart start, PaymentProvider provider) {
        try {
            String next = null;
            for (boolean more = provider.listsPages(); more; ) {
                PaymentProvider.OrderPages found = read(
                        next,
                        at -> provider.pages(
                                start.since().minus(OVERLAP), start.now().plus(OVERLAP), at));
                found.pages().stream()
                        .filter(page -> account.equals(page.tag()))
                        .forEach(page -> lost.addIfLost(account, page));
                next = found.next();
                more = next != null && !lost.knowsAny(account, found.pages());
            }
            lost.searched(account, start);
            queue.retryPages(account);
        } catch (ProviderFailure e) {
            failed(account, "pages", e);
        }
    }

    private void failed(UUID account, String list, ProviderFailure e) {
        accounts.recordError(account, list + ": " + e.getMessage(), e.kind() == ProviderFailure.Kind.KEY_REJECTED);
    }

    private interface Listing<T> {
        T at(@Nullable String next) throws ProviderFailure;
    }

    /** Tries three times: a long listing would otherwise never end while some requests fail. */
    private <T> T read(@Nullable String next, Listing<T> listing) throws ProviderFailure {
        for (int attempt = 1; ; attempt++) {
            try {
                T page = listing.at(next);
                metrics.countProviderCall("changes", "accepted");
                return page;
            } catch (ProviderFailure e) {
                metrics.countProviderCall("changes", "failed");
                if (attempt == 3 || e.kind() != ProviderFailure.Kind.UNAVAILABLE) {
                    throw e;
                }
            }
        }
    }
}
