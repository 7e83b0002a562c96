package dev.paysaga.account.accounts;

import dev.paysaga.saga.approval.Allowances;
import dev.paysaga.saga.approval.Stake;
import dev.paysaga.saga.openapi.ApiOperation;
import dev.paysaga.saga.ops.OpsProperties;
import dev.paysaga.saga.web.Caller;
import dev.paysaga.saga.web.ConfinedToMerchant;
import dev.paysaga.saga.web.InvalidRequest;
import java.util.Objects;
import java.util.UUID;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/**
 * Keeps the one sum of each operator's decisions. order-service calls it with the operator's token. An operator who calls it directly can
 * only raise their own sum.
 */
@RestController
class AllowanceApi {

    private final Allowances allowances;
    private final OpsProperties ops;
    private final TransactionOperations transaction;

    AllowanceApi(Allowances allowances, OpsProperties ops, TransactionOperations transaction) {
        this.allowances = allowances;
        this.ops = ops;
        this.transaction = transaction;
    }

    /** In minor units. The limit is the calling service's. */
    record AllowanceUse(String currency, long amount, long limit) {}

    /** @param counted false if the decision needs an approval */
    record AllowanceResult(boolean counted) {}

    @PutMapping("/v1/allowance-uses/{decisionId}")
    @PreAuthorize("hasAuthority('SCOPE_ops')")
    @ConfinedToMerchant
    @ApiOperation("Counts a decision in another service toward the caller's approval limit, once, if it fits")
    AllowanceResult use(@PathVariable UUID decisionId, @RequestBody AllowanceUse use, Caller caller) {
        ops.requireMoneyScope(caller);
        if (!Objects.requireNonNullElse(use.currency(), "").matches("[A-Z]{3}")) {
            throw new InvalidRequest("currency", "must be three upper-case letters");
        }
        if (use.amount() < 1 || use.amount() > use.limit()) {
            throw new InvalidRequest("amount", "must be from 1 to the limit");
        }
        var stake = new Stake(use.currency(), use.amount());
        return transaction.execute(status ->
                new AllowanceResult(allowances.tryUseElsewhere(decisionId, caller.subject(), stake, use.limit())));
    }
}
