package dev.paysaga.console.operator;

import static java.util.Objects.requireNonNullElse;

import dev.paysaga.console.operator.OperatorService.OneTimeLink;
import dev.paysaga.console.operator.OperatorStore.ListedOperator;
import dev.paysaga.console.operator.domain.OperatorName;
import dev.paysaga.console.operator.domain.Role;
import dev.paysaga.saga.openapi.ApiOperation;
import dev.paysaga.saga.ops.AccessRevocation;
import dev.paysaga.saga.ops.AccessRevocation.Credential;
import dev.paysaga.saga.web.Caller;
import dev.paysaga.saga.web.InvalidRequest;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Manages named operators. No role has the scope for it, so that an operator cannot create a second identity. Idempotency keys are
 * ignored, because a stored response would hold a link.
 */
@RestController
@RequestMapping("/v1/operators")
class OperatorApi {

    private static final String ADMIN = "hasAuthority('SCOPE_ops:admin')";

    private final OperatorService operators;
    private final OperatorStore store;
    private final RemainingAccess remaining;

    OperatorApi(OperatorService operators, OperatorStore store, RemainingAccess remaining) {
        this.operators = operators;
        this.store = store;
        this.remaining = remaining;
    }

    /**
     * @param accessRemains the names of the operators whose removal or demotion is unfinished
     * @param suspended the names of those who cannot sign in after a loss of data
     */
    record OperatorList(List<ListedOperator> operators, List<String> accessRemains, List<String> suspended) {}

    /** {@code keep} and {@code revoke} are those of {@link AccessRevocation}. */
    record Removal(
            @Nullable String name,
            @Nullable List<String> keep,
            @Nullable List<String> revoke) {}

    record RoleChange(
            @Nullable String name,
            @Nullable String role,
            @Nullable List<String> keep,
            @Nullable List<String> revoke) {}

    record EndedAccess(List<Credential> credentials) {}

    record OperatorRef(@Nullable String name) {}

    record OperatorRole(@Nullable String name, @Nullable String role) {}

    @GetMapping
    @PreAuthorize(ADMIN)
    @ApiOperation("Lists the named operators")
    OperatorList list() {
        return new OperatorList(store.list(), store.withRemainingAccess(), operators.suspended());
    }

    @PostMapping("/invitations")
    @PreAuthorize(ADMIN)
    @ApiOperation(
            value = "Invites an operator with a one-time link",
            problems = {"409 operator-exists", "409 passkeys-off"},
            idempotencyKey = false)
    OneTimeLink invite(@RequestBody OperatorRole body, Caller caller) {
        return operators.invite(name(body.name()), parse("role", body.role(), Role::parse), caller.subject());
    }

    @PostMapping("/recoveries")
    @PreAuthorize(ADMIN)
    @ApiOperation(
            value = "Deletes an operator's passkeys, ends the sessions, and returns a one-time link",
            problems = {"404 not-found", "409 passkeys-off"},
            idempotencyKey = false)
    OneTimeLink recover(@RequestBody OperatorRef body, Caller caller) {
        return operators.recover(name(body.name()), caller.subject());
    }

    @PostMapping("/role-changes")
    @PreAuthorize(ADMIN)
    @ApiOperation(
            value = "Changes an operator's role. A demotion ends the operator's keys, webhook secrets and proposals",
            successStatus = {200, 204},
            problems = {"404 not-found", RemainingAccess.PROBLEM},
            optional = {"keep", "revoke"},
            idempotencyKey = false)
    ResponseEntity<EndedAccess> changeRole(@RequestBody RoleChange body, Caller caller) {
        return operators
                .changeRole(name(body.name()), parse("role", body.role(), Role::parse), caller.subject())
                .map(demoted -> endAccess(demoted, body.keep(), body.revoke(), caller))
                .orElseGet(() -> ResponseEntity.noContent().build());
    }

    @PostMapping("/removals")
    @PreAuthorize(ADMIN)
    @ApiOperation(
            value = "Removes an operator, and ends the sessions, keys, webhook secrets and proposals",
            successStatus = {200, 204},
            problems = {"404 not-found", RemainingAccess.PROBLEM},
            optional = {"keep", "revoke"},
            idempotencyKey = false)
    ResponseEntity<EndedAccess> remove(@RequestBody Removal body, Caller caller) {
        return endAccess(operators.remove(name(body.name()), caller.subject()), body.keep(), body.revoke(), caller);
    }

    private ResponseEntity<EndedAccess> endAccess(
            NamedOperator operator, @Nullable List<String> keep, @Nullable List<String> revoke, Caller caller) {
        var choice = new AccessRevocation(
                List.of(operator.name()), requireNonNullElse(keep, List.of()), requireNonNullElse(revoke, List.of()));
        List<Credential> ended = remaining.end(operator, choice, caller.subject(), Caller.token());
        return ended.isEmpty() ? ResponseEntity.noContent().build() : ResponseEntity.ok(new EndedAccess(ended));
    }

    private static OperatorName name(@Nullable String typed) {
        return parse("name", typed, OperatorName::new);
    }

    private static <T> T parse(String field, @Nullable String typed, Function<String, T> rule) {
        if (typed == null) {
            throw new InvalidRequest(field, "is required");
        }
        try {
            return rule.apply(typed);
        } catch (IllegalArgumentException e) {
            throw new InvalidRequest(field, String.valueOf(e.getMessage()));
        }
    }
}
