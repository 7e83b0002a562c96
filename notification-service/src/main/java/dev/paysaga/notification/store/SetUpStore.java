package dev.paysaga.notification.store;

import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.saga.approval.Proposal;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** What decides whether an operator may set up a merchant's endpoint alone. */
@Component
public final class SetUpStore {

    private final JdbcClient jdbc;

    SetUpStore(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public boolean hasOrders(String merchantId) {
        return jdbc.sql("select exists (select from notifications where merchant_id = ?)")
                .param(merchantId)
                .query(Boolean.class)
                .single();
    }

    /** Whether this operator's proposal of the address was approved within 24 hours. */
    public boolean isApproved(String merchantId, String url, String proposer) {
        return jdbc.sql("""
                select exists (select from proposals p join work_orders w on w.id = p.work_order_id
                               where w.kind = ? and p.status = ? and p.proposer = ? and p.reviewed_at > now() - interval '24 hours'
                                 and p.request::jsonb = jsonb_build_object('merchantId', ?::text, 'url', ?::text))
                """)
                .params(
                        WorkOrderKind.WEBHOOK_PROPOSED.name(),
                        Proposal.Status.APPROVED.name(),
                        proposer,
                        merchantId,
                        url)
                .query(Boolean.class)
                .single();
    }
}
