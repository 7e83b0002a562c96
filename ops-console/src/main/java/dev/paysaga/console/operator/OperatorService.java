package dev.paysaga.console.operator;

import dev.paysaga.console.action.ActionStore;
import dev.paysaga.console.client.ServiceClient;
import dev.paysaga.console.operator.domain.OperatorName;
import dev.paysaga.console.operator.domain.Role;
import dev.paysaga.saga.Sha256;
import dev.paysaga.saga.suspension.internal.Suspensions;
import dev.paysaga.saga.web.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.springframework.http.HttpStatus;
import org.springframework.security.web.webauthn.api.Bytes;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/**
 * Changes operators and their passkeys, each time in one transaction with its entry in the audit log. A session lasts only as long as its
 * passkey, so deleting passkeys ends sessions.
 */
@Component
final class OperatorService {

    private static final String SUSPENSION = "operator";
    private static final Duration LINK_LIFETIME = Duration.ofHours(24);

    private final OperatorStore store;
    private final RelyingParty party;
    private final ActionStore actions;
    private final Suspensions suspensions;
    private final TransactionOperations transaction;

    OperatorService(
            OperatorStore store,
            RelyingParty party,
            ActionStore actions,
            Suspensions suspensions,
            TransactionOperations transaction) {
        this.store = store;
        this.party = party;
        this.actions = actions;
        this.suspensions = suspensions;
        this.transaction = transaction;
    }

    /** @param link has its secret in the fragment, which browsers do not send to servers */
    record OneTimeLink(String name, String role, String link, Instant expiresAt) {

        /** Without the link, which must not be logged. */
        @Override
        public String toString() {
            return "OneTimeLink[" + name + "]";
        }
    }

    /** Also replaces the link of an operator who has no passkey, and can raise the role. */
    OneTimeLink invite(OperatorName name, Role role, String actor) {
        return inTransaction(() -> {
            // After a recovery, an operator has no passkey, but can have keys and proposals.
            if (store.lock(name).filter(known -> role.isBelow(known.role())).isPresent()) {
                throw Problem.of(
                        HttpStatus.CONFLICT,
                        "operator-exists",
                        name.text() + " has a higher role. Change the role, and then recover the access.");
            }
            NamedOperator operator = store.insert(name, Bytes.random().toBase64UrlString(), role);
            if (!party.passkeys(operator).isEmpty()) {
                throw Problem.of(
                        HttpStatus.CONFLICT,
                        "operator-exists",
                        operator.name() + " already has a passkey. Recover the access, or change the role.");
            }
            store.setRole(operator, role);
            record(actor, "Invite " + operator.name() + " as " + role.code());
            return newLink(operator, role, actor);
        });
    }

    OneTimeLink recover(OperatorName name, String actor) {
        return inTransaction(() -> {
            NamedOperator operator = lock(name);
            store.deletePasskeys(operator);
            record(actor, "Recover the access of " + operator.name());
            return newLink(operator, operator.role(), actor);
        });
    }

    /** @return the operator, if {@link RemainingAccess} must follow: after a demotion, or while one is unfinished */
    Optional<NamedOperator> changeRole(OperatorName name, Role role, String actor) {
        return inTransaction(() -> {
            NamedOperator operator = lock(name);
            boolean remains = role.isBelow(operator.role())
                    || role == Role.READ_ONLY
                    || store.withRemainingAccess().contains(operator.name());
            store.setRole(operator, role);
            store.setAccessRemains(operator, remains);
            record(
                    actor,
                    "Change the role of " + operator.name() + " from "
                            + operator.role().code() + " to " + role.code());
            return remains ? Optional.of(operator) : Optional.empty();
        });
    }

    /** Also accepts a removed operator, so that {@link RemainingAccess} can be repeated. */
    NamedOperator remove(OperatorName name, String actor) {
        return inTransaction(() -> {
            NamedOperator operator = store.markRemoved(name).orElseThrow(() -> missing(name));
            store.deletePasskeys(operator);
            store.deleteLink(operator);
            record(actor, "Remove the operator " + operator.name());
            return operator;
        });
    }

    /** The operator of a valid link. The link stays valid. */
    Optional<NamedOperator> invited(String secret) {
        return store.lockByLink(Sha256.of(secret));
    }

    /** @return the id of the new passkey; empty if the link is not valid */
    Optional<String> acceptInvitation(String secret, PasskeyForm form) {
        return inTransaction(() -> store.lockByLink(Sha256.of(secret)).map(operator -> {
            store.deleteLink(operator);
            return register(operator, form);
        }));
    }

    /** @param signedInWith the id of the session's passkey */
    void addPasskey(String signedInWith, PasskeyForm form) {
        transaction.executeWithoutResult(status -> register(lockByPasskey(signedInWith), form));
    }

    /**
     * The lock is needed: Spring Security saves the passkey after a sign-in, and would insert one that was just deleted.
     *
     * @return the id of the passkey
     */
    String signIn(PasskeyForm form) {
        return inTransaction(() -> {
            NamedOperator operator = lockByPasskey(form.id());
            String passkey = party.authenticate(form);
            suspensions.refuseIfSuspended(SUSPENSION, operator.handle(), "your access");
            return passkey;
        });
    }

    private String register(NamedOperator operator, PasskeyForm form) {
        String id = party.register(operator, form);
        record(operator.name(), "Add a passkey: " + form.label());
        return id;
    }

    private NamedOperator lockByPasskey(String id) {
        return store.lockByPasskey(id).orElseThrow(() -> new RelyingParty.Refused("it is not registered", null));
    }

    private NamedOperator lock(OperatorName name) {
        return store.lock(name).orElseThrow(() -> missing(name));
    }

    private static Problem missing(OperatorName name) {
        return Problem.notFound("The operator " + name.text());
    }

    List<String> suspended() {
        return suspensions.list().stream().map(Suspensions.Suspension::name).toList();
    }

    /** Also confirms a suspended operator, who has no passkey from before the loss at this point. */
    private OneTimeLink newLink(NamedOperator operator, Role role, String actor) {
        suspensions.confirm(SUSPENSION, operator.handle(), actor);
        String secret = HexFormat.of().formatHex(Bytes.random().getBytes());
        String link = party.requireUrl().address() + "/invitation#" + secret;
        return new OneTimeLink(
                operator.name(), role.code(), link, store.replaceLink(operator, Sha256.of(secret), LINK_LIFETIME));
    }

    void record(String actor, String title) {
        UUID id = UUID.randomUUID();
        actions.insert(id, actor, ServiceClient.CONSOLE, "v1/operators", "", null, title, null, null);
        actions.answer(id, HttpStatus.OK.value(), null, null);
    }

    private <T> T inTransaction(Supplier<T> work) {
        return transaction.execute(status -> work.get());
    }
}
