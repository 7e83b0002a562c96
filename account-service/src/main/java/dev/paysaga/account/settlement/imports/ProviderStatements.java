package dev.paysaga.account.settlement.imports;

import dev.paysaga.account.cards.CardProperties;
import dev.paysaga.account.cards.ProviderAccountService;
import dev.paysaga.account.cards.ProviderAccountStore;
import dev.paysaga.account.provider.PaymentProvider;
import dev.paysaga.account.provider.ProviderFailure;
import dev.paysaga.account.settlement.ImportStore;
import dev.paysaga.account.settlement.Refusals;
import dev.paysaga.account.settlement.SourceService;
import dev.paysaga.account.settlement.SourceStore;
import dev.paysaga.account.settlement.domain.FetchCursor;
import dev.paysaga.account.settlement.domain.ImportResult;
import dev.paysaga.account.settlement.domain.Refusal;
import dev.paysaga.account.settlement.domain.Source;
import dev.paysaga.account.settlement.domain.SourceStatement;
import dev.paysaga.account.settlement.domain.StatedBalance;
import dev.paysaga.saga.web.Problem;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Optional;
import java.util.UUID;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/** Imports a provider's balance transactions through its adapter. Each page commits with the cursor, so a failed fetch continues there. */
@Component
final class ProviderStatements {

    /** If the balance changed during a listing, short listings follow, which a payment is less likely to interrupt. */
    private static final int LISTINGS = 4;

    private static final int RETRIES = 3;

    private final SourceService sources;
    private final SourceStore clock;
    private final ImportStore store;
    private final FetchStore fetches;
    private final ProviderAccountStore accounts;
    private final ProviderAccountService providers;
    private final CardProperties properties;
    private final TransactionOperations transaction;

    ProviderStatements(
            SourceService sources,
            SourceStore clock,
            ImportStore store,
            FetchStore fetches,
            ProviderAccountStore accounts,
            ProviderAccountService providers,
            CardProperties properties,
            TransactionOperations transaction) {
        this.sources = sources;
        this.clock = clock;
        this.store = store;
        this.fetches = fetches;
        this.accounts = accounts;
        this.providers = providers;
        this.properties = properties;
        this.transaction = transaction;
    }

    /** Never call it in a transaction. */
    ImportResult fetch(String name, String actor) {
        Source source = sources.get(name);
        ProviderAccountStore.Access access = Optional.ofNullable(source.providerAccountId())
                .flatMap(accounts::access)
                .orElseThrow(() -> Problem.of(
                        HttpStatus.CONFLICT,
                        "no-provider-account",
                        "Source " + source.name() + " has no provider account. Import its statements as files."));
        try {
            return new Fetch(source, access).run(actor);
        } catch (ProviderFailure e) {
            throw Problem.of(
                            HttpStatus.SERVICE_UNAVAILABLE,
                            "provider-unavailable",
                            "The provider's transactions could not be read: " + e.getMessage())
                    .withHeader(HttpHeaders.RETRY_AFTER, "5");
        } catch (Refusal refusal) {
            throw Refusals.problem(refusal);
        }
    }

    private interface Request<T> {
        T send() throws ProviderFailure;
    }

    private final class Fetch {

        private final Source source;
        private final UUID account;
        private final PaymentProvider provider;
        private final ImportRun run;
        private FetchCursor cursor;

        Fetch(Source source, ProviderAccountStore.Access access) {
            this.source = source;
            this.account = access.id();
            this.provider = providers.connect(access, () -> {});
            this.run = new ImportRun(store, source, false, () -> {});
            int reversals = store.reversals(source);
            this.cursor = fetches.cursor(source)
                    .orElseGet(() -> FetchCursor.initial(
                            reversals, store.lastFetch(source).orElse(null)))
                    .withReversals(reversals);
        }

        ImportResult run(String actor) throws ProviderFailure {
            finishListing();
            long before = send(() -> provider.balance(source.currency()));
            for (int listing = 0; listing < LISTINGS; listing++) {
                cursor = cursor.begin(source.startsAt(), clock.now());
                finishListing();
                long lastLine = store.lastLine(source);
                long after = send(() -> provider.balance(source.currency()));
                if (after == before) {
                    var balance = new StatedBalance(LocalDate.ofInstant(clock.now(), source.zone()), after, null);
                    run.stateLive(balance, lastLine);
                    return run.finishFetch(balance, actor);
                }
                before = after;
            }
            return run.finishFetch(null, actor);
        }

        /** A page that cannot be stored ends its listing. Continuing at it would keep all newer transactions out. */
        private void finishListing() throws ProviderFailure {
            try {
                while (cursor.listing() instanceof FetchCursor.Listing listing) {
                    store(send(() -> provider.transactions(
                            source.currency(), listing.since().atZone(source.zone()), listing.page())));
                }
            } catch (Refusal | ProviderFailure e) {
                if (!(e instanceof ProviderFailure failure) || failure.kind() == ProviderFailure.Kind.NOT_UNDERSTOOD) {
                    fetches.save(source, cursor.withoutListing());
                }
                throw e;
            }
        }

        private void store(PaymentProvider.LinePage page) {
            FetchCursor next = cursor.after(page.lines(), page.next());
            transaction.executeWithoutResult(status -> {
                sources.lockActive(source.name());
                run.addProvider(new SourceStatement(null, null, page.lines()));
                fetches.save(source, next);
            });
            cursor = next;
        }

        private <T> T send(Request<T> request) throws ProviderFailure {
            for (int retries = 0; ; retries++) {
                sleep(fetches.reserveRequest(account, properties.fetchGap()));
                try {
                    return request.send();
                } catch (ProviderFailure e) {
                    if (retries == RETRIES || e.kind() != ProviderFailure.Kind.UNAVAILABLE) {
                        throw e;
                    }
                    sleep(properties.retryPause(retries));
                }
            }
        }
    }

    static void sleep(Duration time) throws ProviderFailure {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ProviderFailure(ProviderFailure.Kind.UNAVAILABLE, "the service is stopping");
        }
    }
}
