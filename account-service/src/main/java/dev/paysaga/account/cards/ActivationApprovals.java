package dev.paysaga.account.cards;

import dev.paysaga.saga.approval.Allowances;
import dev.paysaga.saga.approval.ApprovableRequest;
import dev.paysaga.saga.approval.Proposals;
import dev.paysaga.saga.approval.Stake;
import dev.paysaga.saga.web.Caller;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/** The active provider account receives all of a merchant's card payments, so under approval limits one operator cannot choose it. */
@Component
final class ActivationApprovals implements ApprovableRequest<ActivationApprovals.Activation> {

    private final ProviderAccountService accounts;
    private final Allowances allowances;
    private final Proposals proposals;
    private final TransactionOperations transaction;

    ActivationApprovals(
            ProviderAccountService accounts,
            Allowances allowances,
            Proposals proposals,
            TransactionOperations transaction) {
        this.accounts = accounts;
        this.allowances = allowances;
        this.proposals = proposals;
        this.transaction = transaction;
    }

    /** The id is derived from the provider's id of the account, so a later key cannot change what is approved. */
    record Activation(UUID providerAccountId) {}

    boolean areNeededFor(Caller caller) {
        return caller.may("ops") && allowances.areLimited();
    }

    /** Returns the id of the work order. */
    UUID propose(ProviderAccount account, String actor) {
        String detail = "All card payments of the merchant " + account.merchantId() + " would go to the "
                + account.provider() + " account " + account.externalId()
                + ". Approve only if the provider's dashboard shows this id for the merchant's own account.";
        var request = new Activation(account.providerAccountId());
        return transaction.execute(status ->
                proposals.open(this, request, new Stake("", 0), detail, actor).workOrderId());
    }

    @Override
    public String workOrderKind() {
        return "PROVIDER_ACCOUNT_PROPOSED";
    }

    @Override
    public Class<Activation> type() {
        return Activation.class;
    }

    @Override
    public void execute(Activation request, String proposer) {
        accounts.activate(request.providerAccountId());
    }
}
