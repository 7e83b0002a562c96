package dev.paysaga.order.store;

import dev.paysaga.order.domain.Capture;
import dev.paysaga.saga.ops.StatementSection;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Adds orders and refunds to the statement that reconciliation reads. */
@Configuration(proxyBeanMethods = false)
final class OrderStatement {

    @Bean
    static StatementSection ordersOfStatement() {
        return new StatementSection("orders", """
                select order_id, merchant_id, out_trade_no, payer_account_id, currency, amount, refunded_amount, state, reason,
                       stock_committed, payment_captured, stock_released, payment_voided, lines, version, deadline_at,
                       created_at, updated_at, payment, metadata, captured_amount, capture_before, captures,
                       action_url is not null as awaits_payer, processing, balance_facts, reference, waits_for, replaced, another_way,
                       (select sum((d ->> 'withdrawn')::bigint) from jsonb_array_elements(risk -> 'disputes') d) as charged_back,
                       (select c -> 'lines' from jsonb_array_elements(captures) c where c ->> 'status' = '%s')
                           as confirmed_lines
                from orders
                 where order_id >= :fromId and order_id < :toId
                 order by order_id
                """.formatted(Capture.Status.COMPLETED));
    }

    /** The first orders of the window, with which reconciliation cuts a long time into windows. */
    @Bean
    static StatementSection orderIdsOfStatement() {
        return new StatementSection(
                "orderIds",
                "select order_id from orders where order_id >= :fromId and order_id < :toId order by order_id limit 100000");
    }

    @Bean
    static StatementSection refundsOfStatement() {
        return new StatementSection("refunds", """
                select r.order_id, r.refund_no, o.merchant_id, o.currency, r.amount, r.restock, r.state, r.reason, r.failure,
                       r.version, r.created_at, r.updated_at, r.reversed, r.replaces, r.restocked
                  from refunds r join orders o using (order_id)
                 where r.order_id >= :fromId and r.order_id < :toId
                """);
    }
}
