package dev.paysaga.notification;

import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.notification.store.SetUpStore;
import dev.paysaga.saga.approval.Allowances;
import dev.paysaga.saga.approval.ApprovableRequest;
import dev.paysaga.saga.approval.Proposals;
import dev.paysaga.saga.approval.Stake;
import java.util.Optional;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/**
 * A merchant's endpoint receives all its orders' outcomes, so under approval limits one operator cannot set it up once there are any. The
 * secret is shown only to the caller, so an approval executes nothing: it lets the proposer repeat the request within 24 hours.
 */
@Component
public final class SetUpApprovals implements ApprovableRequest<SetUpApprovals.SetUp> {

    private final SetUpStore store;
    private final Allowances allowances;
    private final Proposals proposals;
    private final TransactionOperations transaction;

    SetUpApprovals(SetUpStore store, Allowances allowances, Proposals proposals, TransactionOperations transaction) {
        this.store = store;
        this.allowances = allowances;
        this.proposals = proposals;
        this.transaction = transaction;
    }

    public record SetUp(String merchantId, String url) {}

    /** @return the work order on which the request waits; empty if the operator may execute it */
    public Optional<UUID> proposeIfNeeded(SetUp request, String actor) {
        if (!allowances.areLimited()
                || !store.hasOrders(request.merchantId())
                || store.isApproved(request.merchantId(), request.url(), actor)) {
            return Optional.empty();
        }
        String detail = "All webhooks of the merchant " + request.merchantId() + " would go to " + request.url()
                + ". Approve only if that address is the merchant's own. " + actor
                + " must then repeat the set-up within 24 hours.";
        return Optional.of(transaction.execute(status ->
                proposals.open(this, request, new Stake("", 0), detail, actor).workOrderId()));
    }

    @Override
    public String workOrderKind() {
        return WorkOrderKind.WEBHOOK_PROPOSED.name();
    }

    @Override
    public Class<SetUp> type() {
        return SetUp.class;
    }

    @Override
    public void execute(SetUp request, String proposer) {}
}
