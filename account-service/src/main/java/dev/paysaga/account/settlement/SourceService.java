package dev.paysaga.account.settlement;

import dev.paysaga.account.cards.ProviderAccountStore;
import dev.paysaga.account.ledger.AccountStore;
import dev.paysaga.account.ledger.LedgerStore;
import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.ledger.domain.AccountRole;
import dev.paysaga.account.settlement.domain.Source;
import dev.paysaga.saga.Names;
import dev.paysaga.saga.web.InvalidRequest;
import dev.paysaga.saga.web.Problem;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/** Creates and changes statement sources, and posts their opening balances. */
@Component
public final class SourceService {

    private final SourceStore sources;
    private final ImportStore imports;
    private final LineStore lines;
    private final MatchStore matches;
    private final AccountStore accounts;
    private final LedgerStore ledger;
    private final ProviderAccountStore providers;
    private final TransactionOperations transaction;

    SourceService(
            SourceStore sources,
            ImportStore imports,
            LineStore lines,
            MatchStore matches,
            AccountStore accounts,
            LedgerStore ledger,
            ProviderAccountStore providers,
            TransactionOperations transaction) {
        this.sources = sources;
        this.imports = imports;
        this.lines = lines;
        this.matches = matches;
        this.accounts = accounts;
        this.ledger = ledger;
        this.providers = providers;
        this.transaction = transaction;
    }

    List<Source> list() {
        return sources.list();
    }

    /** @param name in any case */
    public Source get(String name) {
        String normal = normalName(name);
        return sources.list().stream()
                .filter(source -> source.name().equals(normal))
                .findAny()
                .orElseThrow(() -> Problem.notFound("Statement source " + name));
    }

    static String normalName(String typed) {
        return Names.normalized(typed).toLowerCase(Locale.ROOT);
    }

    /** An equal repetition changes nothing. */
    Source create(Source source, String actor) {
        transaction.executeWithoutResult(status -> {
            sources.lockNames();
            Source stored = sources.find(source.name()).orElse(null);
            if (stored == null) {
                insert(source, actor);
            } else if (!stored.equals(source)) {
                throw conflict(
                        "Source " + source.name() + " exists with other settings. Change it, or use another name.");
            }
        });
        return source;
    }

    Source change(String name, UnaryOperator<Source> change, String actor) {
        return transaction.execute(status -> {
            Source before = sources.lock(get(name).name()).orElseThrow();
            Source after = change.apply(before);
            if (!after.equals(before)) {
                update(before, after, actor);
            }
            return after;
        });
    }

    /** Locks a source for an import, in the caller's transaction. */
    public Source lockActive(String name) {
        Source source = sources.lock(name).orElseThrow();
        if (source.retired()) {
            throw Problem.of(
                    HttpStatus.CONFLICT, "source-retired", "Source " + name + " is retired and takes no statements.");
        }
        return source;
    }

    private void insert(Source source, String actor) {
        checkOverlap(source);
        checkPaysTo(source);
        if (source.startsAt().isAfter(sources.now())) {
            throw new InvalidRequest("startDate", "must not be in the future");
        }
        if (source.providerAccountId() instanceof UUID id && providers.find(id).isEmpty()) {
            throw new InvalidRequest("providerAccountId", "must be the id of a provider account");
        }
        matches.lock();
        sources.insert(source, actor);
        // A source in another currency may have expected this account's transfers. From now on, this one's start
        // decides.
        matches.deleteUnmatchedTransfers(source.account());
        List<AccountRole> roles = source.type() == Source.Type.BANK
                ? List.of(AccountRole.BANK, AccountRole.FEES)
                : List.of(AccountRole.CLEARING, AccountRole.TRANSIT, AccountRole.FEES);
        for (AccountRole role : roles) {
            String accountId =
                    source.key(role).substring(Account.key(Account.SYSTEM, "").length());
            accounts.create(Account.open(Account.SYSTEM, accountId, Account.Kind.EXTERNAL, source.currency()));
        }
        ledger.postOwn(source.openingTransfers(0, source.openingBalance() - sources.heldAtStart(source)), actor);
    }

    private void update(Source before, Source after, String actor) {
        sources.lockNames();
        checkPaysTo(after);
        long change = after.openingBalance() - before.openingBalance();
        if (change != 0
                && after.type() == Source.Type.BANK
                && !imports.balances(after).isEmpty()) {
            throw conflict(
                    "A statement has confirmed the opening balance of " + after.name() + ", so it cannot change.");
        }
        matches.lock();
        ledger.postOwn(after.openingTransfers(sources.update(after, actor), change), actor);
        checkOverlap(after);
        if (!before.unrelatedTexts().containsAll(after.unrelatedTexts())) {
            lines.wake(after.name());
        }
        if (after.paysTo() instanceof String bank) {
            lines.wakeUnprovenPayouts(after.name());
            lines.wake(bank);
        }
    }

    private void checkOverlap(Source source) {
        sources.list().stream()
                .filter(other -> !other.name().equals(source.name()))
                .filter(other -> other.overlaps(source, this::holdsCash) || source.overlaps(other, this::holdsCash))
                .findAny()
                .ifPresent(other -> {
                    throw conflict("Source " + other.name() + " already stands for this account in " + source.currency()
                            + (other.retired() ? ", and still holds money." : "."));
                });
    }

    private boolean holdsCash(Source source) {
        return accounts.find(source.account())
                .map(accounts::withBalance)
                .filter(balance -> balance.posted().signum() != 0)
                .isPresent();
    }

    private void checkPaysTo(Source source) {
        if (source.paysTo() != null
                && sources.list().stream()
                        .noneMatch(bank -> bank.name().equals(source.paysTo())
                                && bank.type() == Source.Type.BANK
                                && bank.currency().equals(source.currency()))) {
            throw new InvalidRequest("paysTo", "must name a bank source in " + source.currency());
        }
    }

    private static Problem conflict(String detail) {
        return Problem.of(HttpStatus.CONFLICT, "source-conflict", detail);
    }
}
