package dev.paysaga.chaos.bench.yardstick;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The business writes of each service for an order that is paid, without outbox and inbox. The most contended rows come last. */
enum ServiceWrites {
    ORDER(
            "order",
            "orders",
            """
            create table orders(order_id uuid primary key, merchant_id text, out_trade_no text, payer text, currency text,
                amount bigint, lines jsonb, state smallint, version int, created_at timestamptz default now(),
                unique (merchant_id, out_trade_no));
            create table idempotency_keys(scope text, key text, fingerprint bytea, response text, primary key (scope, key));
            create table order_events(order_id uuid, event_id uuid, from_state smallint, to_state smallint, version int,
                at timestamptz default now(), primary key (order_id, event_id));
            """,
            List.of(
                    new Write(
                            """
                    insert into orders(order_id, merchant_id, out_trade_no, payer, currency, amount, lines, state, version)
                    values (?, ?, ?, ?, 'EUR', ?, ?::jsonb, 40, 3)
                    """,
                            order -> values(
                                    order.id(),
                                    order.merchant(),
                                    order.outTradeNo(),
                                    order.payer(),
                                    order.amount(),
                                    lines(order))),
                    new Write("""
                    insert into order_events(order_id, event_id, from_state, to_state, version)
                    select ?, gen_random_uuid(), s, s + 10, s / 10 from unnest(array[0, 10, 20, 30]) s
                    """, order -> values(order.id())))),

    NOTIFICATION(
            "notification",
            "notifications",
            "create table notifications(id uuid primary key, order_id uuid, kind text, payload jsonb);",
            List.of(new Write(
                    "insert into notifications values (gen_random_uuid(), ?, 'OrderPaid', ?::jsonb)",
                    order -> values(order.id(), lines(order))))),

    ACCOUNT(
            "account",
            "payments",
            """
            create table accounts(account text primary key, posted bigint check (posted >= 0), version int);
            create table payments(order_id uuid primary key, amount bigint, state smallint, version int);
            create table payment_events(order_id uuid, event_id uuid, to_state smallint, primary key (order_id, event_id));
            create table transfers(transfer_id uuid primary key, debit text, credit text, amount bigint, kind text,
                order_id uuid, pending_of uuid unique, created_at timestamptz default now());
            insert into accounts select 'payer-' || i, 1000000000000, 0 from generate_series(0, %d) i;
            """.formatted(SampleOrder.WALLETS - 1),
            List.of(
                    new Write(
                            "update accounts set posted = posted - ?, version = version + 1 where account = ?",
                            order -> values(order.amount(), order.payer())),
                    new Write("insert into payments values (?, ?, 5, 2)", order -> values(order.id(), order.amount())),
                    new Write(
                            "insert into payment_events select ?, gen_random_uuid(), s from unnest(array[3, 5]) s",
                            order -> values(order.id())),
                    new Write("""
                            insert into transfers(transfer_id, debit, credit, amount, kind, order_id)
                            values (?, ?, 'shop', ?, 'HOLD', ?)
                            """, order -> values(order.hold(), order.payer(), order.amount(), order.id())),
                    new Write("""
                            insert into transfers(transfer_id, debit, credit, amount, kind, order_id, pending_of)
                            values (gen_random_uuid(), ?, 'shop', ?, 'CAPTURE', ?, ?)
                            """, order -> values(order.payer(), order.amount(), order.id(), order.hold())))),

    INVENTORY(
            "inventory",
            "reservations",
            """
            create table shelves(sku text primary key, on_hand bigint check (on_hand >= 0), version int);
            create table reservations(order_id uuid primary key, lines jsonb, state smallint, version int);
            create table reservation_events(order_id uuid, event_id uuid, to_state smallint, primary key (order_id, event_id));
            insert into shelves select 'sku-' || i, 1000000000, 0 from generate_series(0, %d) i;
            """.formatted(SampleOrder.PRODUCTS - 1),
            List.of(
                    new Write(
                            "update shelves set on_hand = on_hand - ?, version = version + 1 where sku = ?",
                            order -> values(
                                    order.lines().get(0).quantity(),
                                    order.lines().get(0).sku())),
                    new Write(
                            "update shelves set on_hand = on_hand - ?, version = version + 1 where sku = ?",
                            order -> values(
                                    order.lines().get(1).quantity(),
                                    order.lines().get(1).sku())),
                    new Write(
                            "insert into reservations values (?, ?::jsonb, 2, 2)",
                            order -> values(order.id(), lines(order))),
                    new Write(
                            "insert into reservation_events select ?, gen_random_uuid(), s from unnest(array[1, 2]) s",
                            order -> values(order.id()))));

    /**
     * A statement.
     *
     * @param parameters their values for an order: UUIDs, numbers and texts
     */
    record Write(String sql, Function<SampleOrder, Object[]> parameters) {}

    private final String service;
    private final String rowPerOrder;
    private final String tables;
    private final List<Write> writes;

    ServiceWrites(String service, String rowPerOrder, String tables, List<Write> writes) {
        this.service = service;
        this.rowPerOrder = rowPerOrder;
        this.tables = tables;
        this.writes = writes;
    }

    /** The services on each server: all on one, or each on its own. */
    static List<List<ServiceWrites>> onServers(int servers) {
        List<ServiceWrites> all = List.of(values());
        return servers == 1 ? List.of(all) : all.stream().map(List::of).toList();
    }

    /** A table with one row for each order. */
    String rowPerOrder() {
        return rowPerOrder;
    }

    /** The service whose server these writes belong to. */
    String service() {
        return service;
    }

    /** Creates the tables, with money and stock for any number of orders. */
    String tables() {
        return tables;
    }

    List<Write> writes() {
        return writes;
    }

    private static Object[] values(Object... values) {
        return values;
    }

    private static String lines(SampleOrder order) {
        return order.lines().stream()
                .map(line -> "{\"sku\":\"" + line.sku() + "\",\"quantity\":" + line.quantity() + ",\"unitPrice\":"
                        + line.unitPrice() + "}")
                .collect(Collectors.joining(",", "[", "]"));
    }
}
