package dev.paysaga.account.settlement;

import dev.paysaga.account.settlement.domain.Source;
import dev.paysaga.account.settlement.domain.StatementLine;
import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.workorder.WorkOrder;
import dev.paysaga.saga.workorder.WorkOrderAnnouncer;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reports money that a provider names but never holds. One setting causes all of it, so a provider account gets one work order. */
@Component
final class BypassWorkOrders {

    /** A closed work order covers the lines until its day, which can be imported later. */
    private static final String UNWARNED_MERCHANT = """
            select merchant_id from provider_accounts
            where provider_account_id = :account and not exists (
                select from work_orders
                where aggregate_id = :account and kind = :kind and (status = 'OPEN' or resolved_at >= :since))
            """;

    private final JdbcClient jdbc;
    private final WorkOrderAnnouncer announcer;

    BypassWorkOrders(JdbcClient jdbc, WorkOrderAnnouncer announcer) {
        this.jdbc = jdbc;
        this.announcer = announcer;
    }

    /** The caller holds the lock of {@link MatchStore}. */
    void report(Source source, List<StatementLine> bypassed) {
        if (bypassed.isEmpty() || !(source.providerAccountId() instanceof UUID account)) {
            return;
        }
        StatementLine line = Collections.max(bypassed, Comparator.comparing(StatementLine::date));
        String detail = "Line " + line.id() + " of " + source.name() + ", booked on " + line.date() + ", names "
                + line.providerRef() + " but has no amount, so that money never reached Stripe's balance."
                + " Have Stripe's support change PayPal's settlement preference to settle on Stripe; the dashboard's settings for PayPal link to it."
                + " Until then, such payments count for the merchant, and their cash is outside the ledger."
                + " Assign PayPal's own lines and payouts to no account.";
        jdbc.sql(UNWARNED_MERCHANT)
                .param("account", account)
                .param("kind", WorkOrderKind.SETTLED_ELSEWHERE.name())
                .param("since", line.date().atStartOfDay(source.zone()).toOffsetDateTime())
                .query(String.class)
                .optional()
                .ifPresent(merchant -> announcer.openAll(List.of(WorkOrder.about(
                        EventIds.derive(line.id(), "account", "SETTLED_ELSEWHERE", 0),
                        WorkOrderKind.SETTLED_ELSEWHERE.name(),
                        account,
                        merchant,
                        detail))));
    }
}
