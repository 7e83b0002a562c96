package dev.paysaga.chaos.bench;

import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Sql;
import dev.paysaga.sandbox.Books;
import dev.paysaga.sandbox.SandboxAccount;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Copies an authorized or processing order in the sandbox and in all databases. Each copy has its own hold, reservation, deadline and scheduled
 * inquiry, and can be captured or canceled. Like an order that has waited for days, it has no rows in outboxes and inboxes.
 */
record WaitingAuthorizations(Databases databases) {
    /** @param key the column with the order's id */
    private record Table(String name, String key) {
        Table(String name) {
            this(name, "order_id");
        }
    }

    private static final Map<String, List<Table>> TABLES = Map.of(
            "order",
            List.of(new Table("orders"), new Table("order_events"), new Table("authorized_orders")),
            "inventory",
            List.of(new Table("reservations"), new Table("reservation_events", "reservation_id")),
            "account",
            List.of(
                    new Table("payments"),
                    new Table("payment_events", "payment_id"),
                    new Table("card_payments"),
                    new Table("provider_calls"),
                    new Table("provider_references")),
            "notification",
            List.of(new Table("notifications")),
            Databases.CONSOLE,
            List.of(new Table("orders_seen")));

    private static final String COLUMNS = """
            select string_agg(quote_ident(attname), ', ') from pg_attribute
            where attrelid = ?::regclass and attnum > 0 and not attisdropped and attidentity = '' and attgenerated = ''
            """;

    /** Replaces the ids in the row's JSON, so that new columns need no change here. Members without a column are ignored. */
    private static final String COPY = """
            insert into %1$s (%3$s) select %3$s from (
                select copied.* from %1$s original, unnest(?::text[], ?::text[]) fresh (id, token),
                    jsonb_populate_record(null::%1$s,
                        replace(replace(to_jsonb(original)::text, original.%2$s::text, fresh.id), ?, fresh.token)::jsonb
                        || jsonb_build_object('out_trade_no', fresh.id, 'notification_id',
                                              left(fresh.id, 24) || left(md5(original::text), 12))) copied
                where original.%2$s = ?::uuid) copies
            """;

    private static final String RESERVE = """
            update shelves set reserved = reserved + ?, version = version + 1
            where merchant_id = (select merchant_id from reservations where order_id = ?::uuid)
            """;

    /** Otherwise all copies would be polled at one moment, long after the measurement. account-service polls them every six hours. */
    private static final String SPREAD_POLLS =
            "update card_payments set due_at = now() + random() * interval '6 hours' where order_id = any(?::uuid[])";

    /** Copies the latest order of a merchant of {@link CardLoad}, which must have no event in flight. */
    void copyLatest(SandboxAccount account, int copies) throws SQLException {
        Books.Entry original = account.books().payments().getLast();
        String orderId = Objects.requireNonNull(original.orderId());
        // An id begins with its time in milliseconds, from bit 16 on.
        long head = UUID.fromString(orderId).getMostSignificantBits();
        List<String> ids = IntStream.rangeClosed(1, copies)
                .mapToObj(earlier -> new UUID(
                                head - ((long) earlier << 16), UUID.randomUUID().getLeastSignificantBits())
                        .toString())
                .toList();
        String[] tokens = account.copyHold(original.page(), ids).stream()
                .map(WaitingAuthorizations::token)
                .toArray(String[]::new);
        for (var service : TABLES.entrySet()) {
            try (Connection db = databases.administer(service.getKey())) {
                db.setAutoCommit(false);
                for (Table table : service.getValue()) {
                    Sql.update(
                            db,
                            COPY.formatted(table.name(), table.key(), columns(db, table)),
                            ids.toArray(String[]::new),
                            tokens,
                            token(original.page()),
                            orderId);
                }
                if (service.getKey().equals("inventory")) {
                    Sql.update(db, RESERVE, copies, orderId);
                }
                if (service.getKey().equals("account") && original.status() == Books.Status.PROCESSING) {
                    Sql.update(db, SPREAD_POLLS, (Object) ids.toArray(String[]::new));
                }
                db.commit();
            }
        }
    }

    /** Does what autovacuum and the checkpointer would otherwise do during the measurement. */
    void vacuum() throws SQLException {
        for (var service : TABLES.entrySet()) {
            try (Connection db = databases.administer(service.getKey())) {
                for (Table table : service.getValue()) {
                    Sql.execute(db, "vacuum (analyze) " + table.name());
                }
                Sql.execute(db, "checkpoint");
            }
        }
    }

    /** The part that the sandbox's ids of one payment share. */
    private static String token(String page) {
        return page.substring(page.lastIndexOf('_') + 1);
    }

    private static String columns(Connection db, Table table) throws SQLException {
        return Sql.list(db, COLUMNS, row -> row.getString(1), table.name()).getFirst();
    }
}
