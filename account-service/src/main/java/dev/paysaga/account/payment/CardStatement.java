package dev.paysaga.account.payment;

import dev.paysaga.account.ledger.SqlConstants;
import dev.paysaga.account.payment.domain.Card;
import dev.paysaga.account.payment.domain.CardCall;
import dev.paysaga.account.payment.domain.policy.PageRefusals;
import dev.paysaga.account.provider.domain.ProviderCall;
import dev.paysaga.saga.ops.StatementSection;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The sections of the statement about card payments, for reconciliation and the console. */
@Configuration(proxyBeanMethods = false)
class CardStatement {

    /** A payment that was processing, or that is by a debit, can bounce until {@code refund_safe_at}. */
    @Bean
    static StatementSection cardPaymentsOfStatement(CardSettings settings) {
        return new StatementSection("cardPayments", """
                select order_id, provider_account_id, card -> 'page' ->> 'reference' as provider_ref,
                       card -> 'snapshot' ->> 'declineCode' as last_decline_code, inquired_at, due_at,
                       jsonb_exists(card -> 'facts', %s) as canceled, card -> 'snapshot' as snapshot,
                       card -> 'review' as review,
                       case when card ->> 'processingSince' is not null and card -> 'options' ->> 'anyMethod' = 'true'
                                 or (select y.method like '%%\\_debit' from payment_payers y where y.order_id = c.order_id)
                            then (select min(created_at) from transfers t where t.order_id = c.order_id) + %d * interval '1 second'
                       end as refund_safe_at
                from card_payments c
                where order_id >= :fromId and order_id < :toId
                """.formatted(
                        SqlConstants.text(Card.Fact.CANCELED),
                        settings.debitRefundDelay().toSeconds()));
    }

    @Bean
    static StatementSection providerCallsOfStatement() {
        return new StatementSection("providerCalls", """
                select order_id, call_id, kind, number, generation, amount, state, open, sends, first_sent_at, last_status,
                       request_id, detail
                from provider_calls
                where order_id >= :fromId and order_id < :toId
                """);
    }

    @Bean
    static StatementSection providerAccountsOfStatement() {
        return new StatementSection(
                "providerAccounts", """
                select provider_account_id, merchant_id, provider, case when active then 'ACTIVE' else 'DISABLED' end as status,
                       created_at, changes_at, last_callback_at, last_error, last_error_at, key_rejected,
                       active and (refused_pages >= %d or live and not can_charge) as refusing,
                       key_rejected and exists (select from provider_calls k join card_payments c using (order_id)
                                                where k.open and k.kind = %s and c.provider_account_id = a.provider_account_id) as refunds_wait
                from provider_accounts a
                """.formatted(PageRefusals.TOO_MANY, SqlConstants.text(CardCall.Kind.REFUND)));
    }

    /** The 200 most urgent entries of each kind. */
    @Bean
    static StatementSection providerAttentionOfStatement() {
        return new StatementSection("providerAttention", """
                select a.kind, order_id, p.merchant_id, p.currency, coalesce(a.amount, p.amount) as amount, a.at, a.detail,
                       a.status, (select substr(c.card ->> 'description', %2$d) from card_payments c
                                  where c.order_id = a.order_id) as order_no,
                       (select reference from payment_references r where r.order_id = a.order_id) as reference
                from ((select 'UNKNOWN_CALL' as kind, order_id, nullif(amount, 0) as amount, first_sent_at as at,
                              concat_ws(' ', kind, nullif(number, ''), detail) as detail, null as status
                       from provider_calls where open and state = %1$s order by 4 limit 200)
                      union all
                      (select 'EXPIRING_AUTHORIZATION', order_id, null::bigint, capture_before, '', null
                       from card_payments where capture_before < now() + interval '24 hours' order by 4 limit 200)
                      union all
                      (select 'OPEN_DISPUTE', order_id, (d ->> 'amount')::bigint, (d ->> 'dueBy')::timestamptz,
                              concat_ws(' ', d ->> 'id', d ->> 'status'), d ->> 'status'
                       from card_payments, jsonb_array_elements(card -> 'snapshot' -> 'disputes') d
                       where disputed and (d ->> 'open')::boolean order by 4 limit 200)
                      union all
                      (select 'OPEN_REVIEW', order_id, null, c.capture_before, c.card -> 'review' ->> 'reviewId', null
                       from (select order_id from open_reviews order by order_id limit 200) r join card_payments c using (order_id))) a
                join payments p using (order_id)
                """.formatted(
                        SqlConstants.text(CardCall.State.UNKNOWN),
                        ProviderCall.Start.describe("").length() + 1));
    }
}
