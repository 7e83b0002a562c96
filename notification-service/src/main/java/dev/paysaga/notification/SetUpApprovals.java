package dev.paysaga.notification;

import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.saga.approval.Allowances;
import dev.paysaga.saga.approval.ApprovableRequest;
import dev.paysaga.saga.approval.Proposal;
import dev.paysaga.saga.approval.Proposals;
import dev.paysaga.saga.approval.Stake;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/**
 * A merchant's endpoint receives all its orders' outcomes, so under approval limits one operator cannot set it up once there are any. The
 * secret is shown only to the caller, so an approval executes nothing: it lets the proposer repeat the request within 24 hours.
 */
@Component
public final class SetUpApprovals implements ApprovableRequest<SetUpApprovals.SetUp> {

    private final JdbcClient jdbc;
    private final Allowances allowances;
    private final Proposals proposals;
    private final TransactionOperations transaction;

    SetUpApprovals(JdbcClient jdbc, Allowances allowances, Proposals proposals, TransactionOperations transaction) {
        this.jdbc = jdbc;
        this.allowances = allowances;
        this.proposals = proposals;
        this.transaction = transaction;
    }

    public record SetUp(String merchantId, String url) {}

    /** @return the work order on which the request waits; empty if the operator may execute it */
    public Optional<UUID> proposeIfNeeded(SetUp request, String actor) {
        if (!allowances.areLimited() || !hasOrders(request.merchantId()) || isApproved(request, actor)) {
            return Optional.empty();
        }
        String detail = "All webhooks of the merchant " + request.merchantId() + " would go to " + request.url()
                + ". Approve only if that address is the merchant's own. " + actor
                + " must then repeat the set-up within 24 hours.";
        return Optional.of(Objects.requireNonNull(transaction.execute(status ->
                proposals.open(this, request, new Stake("", 0), detail, actor).workOrderId())));
    }

    private boolean hasOrders(String merchantId) {
        return jdbc.sql("select exists (select from notifications where merchant_id = ?)")
                .param(merchantId)
                .query(Boolean.class)
                .single();
    }

    private boolean isApproved(SetUp request, String actor) {
        return jdbc.sql("""
                select exists (select from proposals p join work_orders w on w.id = p.work_order_id
                               where w.kind = ? and p.status = ? and p.proposer = ? and p.reviewed_at > now() - interval '24 hours'
                                 and p.request::jsonb = jsonb_build_object('merchantId', ?::text, 'url', ?::text))
                """)
                .params(workOrderKind(), Proposal.Status.APPROVED.name(), actor, request.merchantId(), request.url())
                .query(Boolean.class)
                .single();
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
