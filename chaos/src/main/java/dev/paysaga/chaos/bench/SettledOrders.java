package dev.paysaga.chaos.bench;

import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Adds paid orders of the past to all databases at once, with everything that the services and the console keep about them. Balances
 * and stock change with them, so reconciliation finds no difference.
 *
 * <p>The orders are 3 to 33 days old. What is kept for shorter (outbox, inbox, answers to an Idempotency-Key, published events) has no rows
 * about them.
 */
final class SettledOrders {

    /** Disk space of an order in all databases together, indexes included, rounded up. */
    static final long BYTES = 6_000;

    /** Orders in a transaction: few enough that the relay can follow the write-ahead log. */
    private static final int CHUNK = 20_000;

    private static final long NEWEST_MILLIS = TimeUnit.DAYS.toMillis(3);
    private static final long SPAN_MILLIS = TimeUnit.DAYS.toMillis(30);

    /**
     * Order number n, computed equally in each database. Ids begin with the time, as those of the services do. {@code head} and {@code
     * tail} are parts of ids: between them are the version and a number for the kind of id. {@code tail} also has a part of the time at
     * which the databases were filled, so that they can be filled again.
     */
    private static final String ORDERS = """
            with input as (
                select ?::text as merchant, ?::bigint as oldest, ?::bigint as total, ?::bigint as first, ?::bigint as last
            ), numbered as (
                select n, merchant, oldest + n * %3$d / total as ms,
                       '8' || lpad(to_hex(oldest %% 65536), 4, '0') || lpad(to_hex(n), 11, '0') as tail
                  from input, generate_series(first, last) n
            ), o as materialized (
                select n, merchant, to_timestamp(ms / 1000.0) as at, lpad(to_hex(ms), 12, '0') as head, tail,
                       (lpad(to_hex(ms), 12, '0') || '7000' || tail)::uuid as order_id,
                       'payer-' || n %% %1$d as payer, 'sku-' || n %% %2$d as sku_1, 'sku-' || (n + 7) %% %2$d as sku_2
                  from numbered
            )
            """.formatted(Shop.WALLETS, Shop.PRODUCTS, SPAN_MILLIS);

    private static final String NUMBER = "md5(order_id::text)::uuid::text";

    private static final String UNITS = """
            jsonb_build_array(jsonb_build_object('sku', sku_1, 'quantity', 1), jsonb_build_object('sku', sku_2, 'quantity', 2))
            """;

    /** The statement for each database, behind {@link #ORDERS}. */
    private static final Map<String, String> STATEMENTS = Map.of(
            "order",
            """
            , placed as (
                insert into orders (order_id, merchant_id, out_trade_no, payer_account_id, currency, amount, lines, state,
                                    stock_committed, payment_captured, version, created_at, updated_at)
                select order_id, merchant, %s, payer, 'EUR', 5997,
                       jsonb_build_array(jsonb_build_object('sku', sku_1, 'quantity', 1, 'unitPrice', 1999),
                                         jsonb_build_object('sku', sku_2, 'quantity', 2, 'unitPrice', 1999)),
                       40, true, true, 5, at, at
                  from o order by n
            )
            insert into order_events (order_id, event_id, from_state, to_state, version, at, event_type, causation_id, actor_kind, actor)
            select order_id, case version when 1 then order_id else (head || '8' || lpad(to_hex(version), 3, '0') || tail)::uuid end,
                   from_state, to_state, version, at, type, case when version > 1 then order_id end,
                   case version when 1 then 'MERCHANT' else 'SERVICE' end, coalesce(source, merchant)
              from o cross join (values (1, 0, 10, 'PlaceOrder', null),
                                        (2, 10, 20, 'StockReserved', '/paysaga/inventory'),
                                        (3, 20, 30, 'PaymentAuthorized', '/paysaga/account'),
                                        (4, 30, 30, 'StockCommitted', '/paysaga/inventory'),
                                        (5, 30, 40, 'PaymentCaptured', '/paysaga/account'))
                                as step (version, from_state, to_state, type, source)
             order by n, version
            """.formatted(NUMBER),
            "inventory",
            """
            , reserved as (
                insert into reservations (order_id, merchant_id, state, lines, version, created_at, updated_at)
                select order_id, merchant, 2, %s, 2, at, at from o order by n
            ), logged as (
                insert into reservation_events (reservation_id, event_id, from_state, to_state, version, at, event_type,
                                                causation_id, actor_kind, actor)
                select order_id, (head || '8' || lpad(to_hex(version), 3, '0') || tail)::uuid, version - 1, version, version, at,
                       type, order_id, 'SERVICE', '/paysaga/order'
                  from o cross join (values (1, 'OrderPlaced'), (2, 'OrderConfirmed')) as step (version, type)
                 order by n, version
            )
            update shelves s set on_hand = on_hand - sold.units, version = version + 1
              from (select merchant, sku, sum(units) as units
                      from (select merchant, sku_1 as sku, 1 as units from o union all select merchant, sku_2, 2 from o) line
                     group by merchant, sku) sold
             where s.merchant_id = sold.merchant and s.sku = sold.sku
            """.formatted(UNITS),
            "account",
            """
            , paid as (
                insert into payments (order_id, merchant_id, payer_account, merchant_account, currency, amount, state, version,
                                      created_at, updated_at)
                select order_id, merchant, merchant || '/' || payer, merchant || '/shop', 'EUR', 5997, 5, 2, at, at
                  from o order by n
            ), logged as (
                insert into payment_events (payment_id, event_id, from_state, to_state, version, at, event_type, causation_id,
                                            actor_kind, actor)
                select order_id, (head || '8' || lpad(to_hex(version), 3, '0') || tail)::uuid, from_state, to_state, version, at,
                       type, order_id, 'SERVICE', source
                  from o cross join (values (1, 0, 3, 'StockReserved', '/paysaga/inventory'),
                                            (2, 3, 5, 'OrderConfirmed', '/paysaga/order'))
                                    as step (version, from_state, to_state, type, source)
                 order by n, version
            ), posted as (
                insert into transfers (transfer_id, debit_account, credit_account, amount, currency, kind, order_id, pending_of,
                                       created_at)
                select (head || kind_of_id || tail)::uuid, merchant || '/' || payer, merchant || '/shop', 5997, 'EUR', kind, order_id,
                       case kind when 'CAPTURE' then (head || '8a01' || tail)::uuid end, at
                  from o cross join (values ('8a01', 'HOLD'), ('8a02', 'CAPTURE')) as step (kind_of_id, kind)
                 order by n, kind_of_id
            )
            update accounts a set posted = posted - spent.amount, version = version + 1
              from (select merchant || '/' || payer as account_key, count(*) * 5997 as amount from o group by 1) spent
             where a.account_key = spent.account_key
            """,
            "notification",
            """
            insert into notifications (notification_id, order_id, merchant_id, out_trade_no, kind, payload, recorded_at, occurred_at)
            select (head || '8b01' || tail)::uuid, order_id, merchant, %s, 'OrderPaid', '{"currency": "EUR", "amount": 5997}'::jsonb, at, at
              from o order by n
            """.formatted(NUMBER),
            Databases.CONSOLE,
            """
            insert into orders_seen (order_id, merchant_id, out_trade_no, payer_account_id, currency, amount, last_event, last_at)
            select order_id, merchant, %s, payer, 'EUR', 5997, 'OrderPaid', at from o order by n
            """.formatted(NUMBER));

    private final Databases databases;
    private final String merchant;

    /** @param merchant the id of a {@link Shop} */
    SettledOrders(Databases databases, String merchant) {
        this.databases = databases;
        this.merchant = merchant;
    }

    /** Adds so many orders. If it fails, the databases may differ from each other. */
    void add(long orders) {
        long oldest = System.currentTimeMillis() - NEWEST_MILLIS - SPAN_MILLIS;
        try (var threads = Executors.newFixedThreadPool(STATEMENTS.size())) {
            List<Future<?>> running = new ArrayList<>();
            for (String service : STATEMENTS.keySet()) {
                running.add(threads.submit((Callable<@Nullable Void>) () -> {
                    fill(service, orders, oldest);
                    return null;
                }));
            }
            for (Future<?> database : running) {
                database.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException(
                    "The databases could not be filled, and no longer agree. Delete them with: ./paysaga up --fresh",
                    e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    private void fill(String service, long orders, long oldest) throws SQLException {
        try (Connection connection = databases.administer(service)) {
            for (long first = 1; first <= orders; first += CHUNK) {
                long last = Math.min(orders, first + CHUNK - 1);
                Sql.update(connection, ORDERS + STATEMENTS.get(service), merchant, oldest, orders, first, last);
            }
            // What autovacuum and the checkpointer would otherwise do during the measurement.
            Sql.execute(connection, "vacuum (analyze)", "checkpoint");
        }
    }
}
