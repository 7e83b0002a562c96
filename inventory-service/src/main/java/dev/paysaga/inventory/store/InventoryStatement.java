package dev.paysaga.inventory.store;

import dev.paysaga.saga.ops.StatementSection;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The sections of the statement of inventory-service, for reconciliation. */
@Configuration(proxyBeanMethods = false)
class InventoryStatement {

    /**
     * Not limited to a window: the units on a shelf are the sum of all receipts, adjustments, commits and restocks. Products
     * without a shelf that a receipt, an adjustment or an order names are listed, too.
     */
    private static final String SHELVES = """
            with sums as (
                select merchant_id, sku,
                       sum(units) filter (where kind = 'RECEIVED') as received,
                       sum(units) filter (where kind = 'ADJUSTED') as adjusted,
                       sum(units) filter (where kind = 'COMMITTED') as committed,
                       sum(units) filter (where kind = 'RESTOCKED') as restocked,
                       sum(units) filter (where kind = 'RESERVED') as promised
                  from %s
                 group by merchant_id, sku
            )
            select merchant_id, sku, s.on_hand is not null as shelf, coalesce(s.on_hand, 0) as on_hand,
                   coalesce(s.reserved, 0) as reserved, coalesce(received, 0) as received, coalesce(adjusted, 0) as adjusted,
                   coalesce(committed, 0) as committed, coalesce(restocked, 0) as restocked,
                   coalesce(promised, 0) as reserved_by_reservations
              from shelves s full join sums using (merchant_id, sku)
            """;

    /** With the sums that {@link StockSums} keeps, and the moves since. */
    @Bean
    static StatementSection shelvesOfStatement() {
        return new StatementSection("shelves", SHELVES.formatted("stock_totals()"));
    }

    /** With sums of the whole history: for a check on demand. Takes long with many orders. */
    @Bean
    static StatementSection shelvesFromHistoryOfStatement() {
        return new StatementSection("shelvesFromHistory", SHELVES.formatted("stock_history"));
    }

    @Bean
    static StatementSection receiptsOfStatement() {
        return new StatementSection("receipts", """
                select merchant_id, receipt_no, sku, quantity, received_at
                  from stock_receipts
                 where received_at >= :fromTime and received_at < :toTime
                """);
    }

    @Bean
    static StatementSection adjustmentsOfStatement() {
        return new StatementSection("stockAdjustments", """
                select merchant_id, adjustment_no, sku, quantity, reason, actor, adjusted_at
                  from stock_adjustments
                 where adjusted_at >= :fromTime and adjusted_at < :toTime
                """);
    }

    @Bean
    static StatementSection orderSampleOfStatement() {
        return new StatementSection("orderSample", """
                select order_id as id
                  from reservations
                 where order_id >= :fromId and order_id < :toId and uuid_hash(order_id) % 1000 = 0
                """);
    }

    @Bean
    static StatementSection reservationsOfStatement() {
        return new StatementSection("reservations", """
                select order_id, merchant_id, state, reason, short_sku, lines, overdue, card, version, created_at, updated_at
                  from reservations
                 where order_id >= :fromId and order_id < :toId
                """);
    }

    @Bean
    static StatementSection restocksOfStatement() {
        return new StatementSection("restocks", """
                select order_id, refund_no, merchant_id, lines, restocked_at
                  from restocks
                 where order_id >= :fromId and order_id < :toId
                """);
    }
}
