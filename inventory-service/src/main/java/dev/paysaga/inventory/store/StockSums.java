package dev.paysaga.inventory.store;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/**
 * Keeps the sums of the stock history by product. Triggers record each change in {@code stock_moves}, and this class adds those up.
 *
 * <p>From time to time a check adds up the whole history again, one range of keys at each run, and replaces the sums. A row can
 * change after the check has passed it, so moves below the check's position are added to its sums, too.
 */
@Component
public final class StockSums {

    /** Moves added up, or replaced sums deleted, in one transaction. */
    private static final int BATCH_SIZE = 20_000;

    /** Reservations, and receipts or adjustments, that a check reads at each run, so that it takes little of the database's time. */
    private static final int CHECK_SIZE = 20_000;

    /**
     * One statement, so that moves and history are from one snapshot. The check reads its range only if no move of that snapshot is
     * left: it would later be added a second time.
     */
    private static final String ADD = """
            with moved as (
                delete from stock_moves where ctid = any (array(select ctid from stock_moves limit :batchSize)) returning *
            ), drained as (
                select count(*) < :batchSize as drained from moved
            ), checked as (
                select * from moved
                 where order_id < :fromOrder
                    or document_no is not null and (merchant_id, document_no) < (:fromMerchant, :fromDocument)
                union all
                select * from stock_history where (select drained from drained) and order_id >= :fromOrder and %s
                union all
                select * from stock_history
                 where (select drained from drained) and document_no is not null
                   and (merchant_id, document_no) >= (:fromMerchant, :fromDocument) and %s
            ), added as (
                insert into stock_sums as s (generation, merchant_id, sku, kind, units)
                select :inUse, merchant_id, sku, kind, sum(units) from moved group by merchant_id, sku, kind
                union all
                select :inUse + 1, merchant_id, sku, kind, sum(units) from checked group by merchant_id, sku, kind
                on conflict (generation, merchant_id, sku, kind) do update set units = s.units + excluded.units
            )
            select drained from drained
            """;

    private static final String ADD_MOVES = ADD.formatted("false", "false");
    private static final String ADD_RANGE =
            ADD.formatted("order_id < :toOrder", "(merchant_id, document_no) < (:toMerchant, :toDocument)");
    private static final String ADD_REST = ADD.formatted("true", "true");

    private final JdbcClient jdbc;
    private final TransactionOperations transaction;

    StockSums(JdbcClient jdbc, TransactionOperations transaction) {
        this.jdbc = jdbc;
        this.transaction = transaction;
    }

    /** The key of a receipt or an adjustment. */
    record Document(String merchantId, String number) {}

    /** The check has added up the rows below these keys. */
    record Position(UUID order, Document document) {}

    record Check(int inUse, boolean running, Position position) {}

    /**
     * Adds up all moves, and continues the check. Does nothing while another replica does it.
     *
     * @param checkEvery time from the end of one check of the whole history to the start of the next
     */
    public void run(Duration checkEvery) {
        run(checkEvery, CHECK_SIZE, BATCH_SIZE);
    }

    void run(Duration checkEvery, int checkSize, int batchSize) {
        boolean more;
        do {
            more = Boolean.TRUE.equals(
                    transaction.execute(status -> tryLock() && !addUp(checkEvery, checkSize, batchSize)));
        } while (more);
    }

    /** Whether there are moves to add up, or a check has begun and not ended. */
    public boolean hasWork() {
        return jdbc.sql("select running or exists (select from stock_moves) from stock_check")
                .query(Boolean.class)
                .single();
    }

    /** When the last check ended; before that, when the first one began. */
    public Instant checkedAt() {
        return Objects.requireNonNull(jdbc.sql("select ended_at from stock_check")
                .query((row, number) -> row.getTimestamp(1).toInstant())
                .single());
    }

    private boolean tryLock() {
        return jdbc.sql("select pg_try_advisory_xact_lock('stock_check'::regclass::oid::bigint)")
                .query(Boolean.class)
                .single();
    }

    /** @return whether all moves have been added up */
    private boolean addUp(Duration checkEvery, int checkSize, int batchSize) {
        Check check = check(checkEvery);
        purge(check.inUse(), batchSize);
        if (!check.running()) {
            return add(ADD_MOVES, check, check.position(), batchSize);
        }
        Optional<Position> next = after(check.position(), checkSize);
        boolean drained = add(next.isPresent() ? ADD_RANGE : ADD_REST, check, next.orElse(check.position()), batchSize);
        if (drained) {
            next.ifPresentOrElse(this::advance, this::useCheck);
        }
        return drained;
    }

    private Check check(Duration pause) {
        return jdbc.sql("""
                        select in_use, running or ended_at <= now() - make_interval(secs => ?), next_order, next_merchant, next_document
                          from stock_check
                        """)
                .param(pause.toMillis() / 1000.0)
                .query((row, number) -> new Check(
                        row.getInt(1),
                        row.getBoolean(2),
                        new Position(row.getObject(3, UUID.class), new Document(row.getString(4), row.getString(5)))))
                .single();
    }

    /** Empty if the rest fits into one run. Orders or documents whose rest fits are left for that last run. */
    private Optional<Position> after(Position from, int rows) {
        Optional<UUID> order = jdbc.sql(
                        "select order_id from reservations where order_id > ? order by order_id offset ? limit 1")
                .params(from.order(), rows - 1)
                .query(UUID.class)
                .optional();
        Optional<Document> document = jdbc.sql("""
                        select merchant_id, number
                          from (select merchant_id, receipt_no as number from stock_receipts
                                union all
                                select merchant_id, adjustment_no from stock_adjustments) d
                         where (merchant_id, number) > (?, ?)
                         order by merchant_id, number offset ? limit 1
                        """)
                .params(from.document().merchantId(), from.document().number(), rows - 1)
                .query((row, number) -> new Document(row.getString(1), row.getString(2)))
                .optional();
        return order.isEmpty() && document.isEmpty()
                ? Optional.empty()
                : Optional.of(new Position(order.orElse(from.order()), document.orElse(from.document())));
    }

    private boolean add(String sql, Check check, Position to, int batchSize) {
        Position from = check.position();
        return jdbc.sql(sql)
                .param("batchSize", batchSize)
                .param("inUse", check.inUse())
                .param("fromOrder", from.order())
                .param("fromMerchant", from.document().merchantId())
                .param("fromDocument", from.document().number())
                .param("toOrder", to.order())
                .param("toMerchant", to.document().merchantId())
                .param("toDocument", to.document().number())
                .query(Boolean.class)
                .single();
    }

    private void advance(Position to) {
        jdbc.sql("update stock_check set running = true, next_order = ?, next_merchant = ?, next_document = ?")
                .params(to.order(), to.document().merchantId(), to.document().number())
                .update();
    }

    private void useCheck() {
        jdbc.sql("""
                update stock_check
                   set in_use = in_use + 1, ended_at = now(), running = false,
                       next_order = default, next_merchant = default, next_document = default
                """).update();
    }

    private void purge(int inUse, int limit) {
        jdbc.sql(
                        "delete from stock_sums where ctid = any (array(select ctid from stock_sums where generation < ? limit ?))")
                .params(inUse, limit)
                .update();
    }
}
