package dev.paysaga.account;

import dev.paysaga.account.domain.settlement.ImportResult;
import dev.paysaga.account.domain.settlement.Refusal;
import dev.paysaga.account.domain.settlement.Source;
import dev.paysaga.account.domain.settlement.SourceStatement;
import dev.paysaga.account.domain.settlement.StatedBalance;
import dev.paysaga.account.provider.PaymentProvider;
import dev.paysaga.account.provider.ProviderFailure;
import dev.paysaga.account.store.ImportStore;
import dev.paysaga.account.store.ProviderAccountStore;
import dev.paysaga.account.store.SourceStore;
import dev.paysaga.saga.web.Problem;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/** Imports a provider's balance transactions through its adapter. Each page commits by itself; a repeated fetch adds only what is new. */
@Component
public final class ProviderStatements {

    /** A provider can list a transaction some time after its creation. */
    private static final Duration OVERLAP = Duration.ofDays(3);

    /** If the balance changed during a listing, short listings follow, which a payment is less likely to interrupt. */
    private static final int LISTINGS = 4;

    private static final Duration SHORT_OVERLAP = Duration.ofMinutes(1);

    private final SourceService sources;
    private final SourceStore clock;
    private final ImportStore store;
    private final ProviderAccountStore accounts;
    private final ProviderAccountService providers;
    private final TransactionOperations transaction;

    ProviderStatements(
            SourceService sources,
            SourceStore clock,
            ImportStore store,
            ProviderAccountStore accounts,
            ProviderAccountService providers,
            TransactionOperations transaction) {
        this.sources = sources;
        this.clock = clock;
        this.store = store;
        this.accounts = accounts;
        this.providers = providers;
        this.transaction = transaction;
    }

    /** Never call it in a transaction. */
    public ImportResult fetch(String name, String actor) {
        Source source = sources.get(name);
        ProviderAccountStore.Access access = Optional.ofNullable(source.providerAccountId())
                .flatMap(accounts::access)
                .orElseThrow(() -> Problem.of(
                        HttpStatus.CONFLICT,
                        "no-provider-account",
                        "Source " + source.name() + " has no provider account. Import its statements as files."));
        try {
            return fetch(source, providers.connect(access, () -> {}), actor);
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

    private ImportResult fetch(Source source, PaymentProvider provider, String actor) throws ProviderFailure {
        var run = new ImportRun(store, source, false, () -> {});
        Instant since = store.lastFetch(source).map(last -> last.minus(OVERLAP)).orElse(source.startsAt());
        long before = provider.balance(source.currency());
        for (int listing = 0; listing < LISTINGS; listing++) {
            Instant began = clock.now();
            list(source, provider, since.isBefore(source.startsAt()) ? source.startsAt() : since, run);
            long lastLine = store.lastLine(source);
            long after = provider.balance(source.currency());
            if (after == before) {
                var balance = new StatedBalance(LocalDate.ofInstant(clock.now(), source.zone()), after, null);
                run.stateLive(balance, lastLine);
                return run.finishFetch(balance, actor);
            }
            before = after;
            since = began.minus(SHORT_OVERLAP);
        }
        return run.finishFetch(null, actor);
    }

    private void list(Source source, PaymentProvider provider, Instant since, ImportRun run) throws ProviderFailure {
        String next = null;
        do {
            PaymentProvider.LinePage page = provider.transactions(source.currency(), since.atZone(source.zone()), next);
            transaction.executeWithoutResult(status -> {
                sources.lockActive(source.name());
                run.addProvider(new SourceStatement(null, null, page.lines(), 0));
            });
            next = page.next();
        } while (next != null);
    }
}
