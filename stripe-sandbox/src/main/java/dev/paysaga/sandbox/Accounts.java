package dev.paysaga.sandbox;

import static java.util.Objects.requireNonNull;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** All accounts of a sandbox. */
final class Accounts {
    private final Map<String, Account> byToken = new ConcurrentHashMap<>();
    private final Consumer<Account.Commit> journal;
    private final CallbackSender sender;

    Accounts(Consumer<Account.Commit> journal, CallbackSender sender) {
        this.journal = journal;
        this.sender = sender;
    }

    void replay(Account.Commit commit) {
        byToken.computeIfAbsent(
                        commit.account(),
                        token -> new Account(token, requireNonNull(commit.settings()), journal, sender))
                .apply(commit);
    }

    /** Creates the account if there is none of this name. */
    synchronized Account open(String name) {
        return named(name).orElseGet(() -> {
            var commit = new Account.Commit(Account.newToken(), Settings.initial(name));
            journal.accept(commit);
            replay(commit);
            return requireNonNull(byToken.get(commit.account()));
        });
    }

    Optional<Account> named(String name) {
        return all().stream()
                .filter(account -> account.settings().name().equals(name))
                .findAny();
    }

    Optional<Account> withKey(String apiKey) {
        return all().stream()
                .filter(account -> account.settings().apiKey().equals(apiKey))
                .findAny();
    }

    Optional<Account> withToken(String token) {
        return Optional.ofNullable(byToken.get(token));
    }

    Collection<Account> all() {
        return byToken.values();
    }
}
