package dev.paysaga.inventory.store;

import static dev.paysaga.saga.jdbc.Rows.column;

import dev.paysaga.inventory.domain.Reason;
import dev.paysaga.inventory.domain.Reservation;
import dev.paysaga.inventory.domain.Reservation.Status;
import dev.paysaga.inventory.domain.Restock;
import dev.paysaga.inventory.domain.Restocks;
import dev.paysaga.inventory.domain.Shelf;
import dev.paysaga.inventory.store.LockedStock.Change;
import dev.paysaga.inventory.store.LockedStock.NewRestock;
import dev.paysaga.inventory.store.LockedStock.ShelfKey;
import dev.paysaga.saga.Coded;
import dev.paysaga.saga.jdbc.RoundTrip;
import dev.paysaga.saga.state.TransitionLog;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reservations, restocks, and the shelves that they change. The number of statements does not depend on the number of events.
 *
 * <p>Rows are locked in one order, so that concurrent polls cannot deadlock: reservations by order id, then shelves by merchant
 * and SKU.
 */
@Component
public final class ReservationStore {

    private static final String RESERVATION = """
            select order_id, merchant_id, state, reason, short_sku, lines, overdue, version
              from reservations
            """;

    /**
     * Only shelves that can still change: those of an unseen or reserved order, and those to which a refund returns units. It reads
     * the reservations that the statement before it has locked.
     */
    private static final String LOCK_SHELVES = """
            select s.merchant_id, s.sku, s.on_hand, s.reserved, s.oversold
              from shelves s
              join (select coalesce(r.merchant_id, q.merchant_id) as merchant_id, q.sku
                      from unnest(?::uuid[], ?::text[], ?::text[], ?::boolean[]) as q (order_id, merchant_id, sku, restocks)
                      left join reservations r on r.order_id = q.order_id
                     where r.order_id is null or (r.state = %d and q.restocks)
                    union
                    select r.merchant_id, line ->> 'sku'
                      from reservations r cross join jsonb_array_elements(r.lines) as line
                     where r.order_id = any(?) and r.state = %d) as wanted using (merchant_id, sku)
             order by s.merchant_id, s.sku
               for update of s
            """.formatted(Status.COMMITTED.code(), Status.RESERVED.code());

    private final JdbcOperations jdbc;
    private final TransitionLog log;
    private final Lines lines;

    public ReservationStore(JdbcOperations jdbc, TransitionLog log, JsonMapper json) {
        this.jdbc = jdbc;
        this.log = log;
        this.lines = new Lines(json);
    }

    public Optional<Reservation> find(UUID orderId, String merchantId) {
        return jdbc
                .query(RESERVATION + " where order_id = ? and merchant_id = ?", this::reservation, orderId, merchantId)
                .stream()
                .findFirst();
    }

    public Restocks restocksOf(UUID orderId) {
        var found = new HashMap<UUID, Restocks>();
        var trip = new RoundTrip(jdbc);
        findRestocks(List.of(orderId), found, trip);
        trip.send();
        return found.getOrDefault(orderId, Restocks.NONE);
    }

    /** Locks the rows that these events may change. */
    public LockedStock lock(Collection<LockRequest> requests) {
        var trip = new RoundTrip(jdbc);
        Supplier<LockedStock> locked = lock(requests, trip);
        trip.send();
        return locked.get();
    }

    /**
     * As {@link #lock(Collection)}, when this round trip is sent.
     *
     * @return what is locked, to be called afterwards
     */
    public Supplier<LockedStock> lock(Collection<LockRequest> requests, RoundTrip trip) {
        Set<UUID> overdue = new HashSet<>();
        Map<UUID, Reservation> reservations = new HashMap<>();
        Map<UUID, Restocks> restocks = new HashMap<>();
        Map<ShelfKey, Shelf> shelves = new HashMap<>();
        lockReservations(requests, reservations, overdue, trip);
        findRestocks(
                requests.stream()
                        .filter(LockRequest::restocks)
                        .map(LockRequest::orderId)
                        .distinct()
                        .toList(),
                restocks,
                trip);
        lockShelves(requests, shelves, trip);
        return () -> new LockedStock(reservations, overdue, restocks, shelves);
    }

    /** @throws OptimisticLockingFailureException if a concurrent transaction has changed the same rows; try the poll again */
    public void save(LockedStock stock) {
        var trip = new RoundTrip(jdbc);
        save(stock, trip);
        trip.send();
    }

    /** As {@link #save(LockedStock)}, when this round trip is sent. */
    public void save(LockedStock stock, RoundTrip trip) {
        insert(stock.newReservations(), trip);
        update(stock.changedReservations(), trip);
        updateShelves(stock.changedShelves(), trip);
        insertRestocks(stock.newRestocks(), trip);
        log.append(stock.transitions(), trip);
    }

    /** @param overdue receives the ids of those that have a work order */
    private void lockReservations(
            Collection<LockRequest> requests, Map<UUID, Reservation> found, Set<UUID> overdue, RoundTrip trip) {
        trip.query(
                row -> {
                    Reservation reservation = reservation(row, 0);
                    found.put(reservation.orderId(), reservation);
                    if (row.getBoolean("overdue")) {
                        overdue.add(reservation.orderId());
                    }
                },
                RESERVATION + " where order_id = any(?) order by order_id for update",
                (Object) orderIds(requests));
    }

    private void findRestocks(List<UUID> orderIds, Map<UUID, Restocks> found, RoundTrip trip) {
        if (!orderIds.isEmpty()) {
            trip.query(
                    row -> {
                        var restock = new Restock(row.getString("refund_no"), lines.read(row.getString("lines")));
                        found.merge(
                                row.getObject("order_id", UUID.class),
                                Restocks.NONE.with(restock),
                                (earlier, one) -> earlier.with(restock));
                    },
                    "select order_id, refund_no, lines from restocks where order_id = any(?)",
                    (Object) orderIds.toArray(UUID[]::new));
        }
    }

    private static void lockShelves(Collection<LockRequest> requests, Map<ShelfKey, Shelf> found, RoundTrip trip) {
        record Wanted(LockRequest request, String sku) {}
        List<Wanted> wanted = requests.stream()
                .flatMap(request -> request.skus().stream().map(sku -> new Wanted(request, sku)))
                .toList();
        trip.query(
                row -> {
                    String sku = row.getString("sku");
                    found.put(
                            new ShelfKey(row.getString("merchant_id"), sku),
                            new Shelf(
                                    sku, row.getLong("on_hand"), row.getLong("reserved"), row.getBoolean("oversold")));
                },
                LOCK_SHELVES,
                column(wanted, UUID[]::new, row -> row.request().orderId()),
                column(wanted, String[]::new, row -> row.request().merchantId()),
                column(wanted, String[]::new, Wanted::sku),
                column(wanted, Boolean[]::new, row -> row.request().restocks()),
                orderIds(requests));
    }

    private static UUID[] orderIds(Collection<LockRequest> requests) {
        return requests.stream().map(LockRequest::orderId).distinct().toArray(UUID[]::new);
    }

    private void insert(List<Reservation> fresh, RoundTrip trip) {
        if (fresh.isEmpty()) {
            return;
        }
        trip.updateAll(
                fresh.size(),
                "reservations were stored by a concurrent transaction",
                """
                insert into reservations (order_id, merchant_id, state, reason, short_sku, lines, version)
                select * from unnest(?::uuid[], ?::text[], ?::smallint[], ?::text[], ?::text[], ?::jsonb[], ?::int[])
                       as fresh (order_id, merchant_id, state, reason, short_sku, lines, version)
                 order by order_id
                on conflict (order_id) do nothing
                """,
                column(fresh, UUID[]::new, Reservation::orderId),
                column(fresh, String[]::new, Reservation::merchantId),
                column(fresh, Short[]::new, ReservationStore::state),
                column(fresh, String[]::new, ReservationStore::reason),
                column(fresh, String[]::new, Reservation::shortSku),
                column(fresh, String[]::new, reservation -> lines.write(reservation.units())),
                column(fresh, Integer[]::new, Reservation::version));
    }

    private void update(List<Change> changes, RoundTrip trip) {
        if (changes.isEmpty()) {
            return;
        }
        List<Reservation> after = changes.stream().map(Change::after).toList();
        trip.updateAll(
                changes.size(),
                "reservations were changed by a concurrent transaction",
                """
                update reservations r
                   set state = changed.state, reason = changed.reason, version = changed.version, updated_at = now()
                  from unnest(?::uuid[], ?::int[], ?::smallint[], ?::text[], ?::int[])
                       as changed (order_id, version_before, state, reason, version)
                 where r.order_id = changed.order_id and r.version = changed.version_before
                """,
                column(after, UUID[]::new, Reservation::orderId),
                column(changes, Integer[]::new, Change::versionBefore),
                column(after, Short[]::new, ReservationStore::state),
                column(after, String[]::new, ReservationStore::reason),
                column(after, Integer[]::new, Reservation::version));
    }

    private void updateShelves(Map<ShelfKey, Shelf> changed, RoundTrip trip) {
        if (changed.isEmpty()) {
            return;
        }
        List<Map.Entry<ShelfKey, Shelf>> rows = List.copyOf(changed.entrySet());
        trip.updateAll(
                rows.size(),
                "shelves no longer exist",
                """
                update shelves s
                   set on_hand = changed.on_hand, reserved = changed.reserved, oversold = changed.oversold, version = s.version + 1
                  from unnest(?::text[], ?::text[], ?::bigint[], ?::bigint[], ?::boolean[])
                    as changed (merchant_id, sku, on_hand, reserved, oversold)
                 where s.merchant_id = changed.merchant_id and s.sku = changed.sku
                """,
                column(rows, String[]::new, row -> row.getKey().merchantId()),
                column(rows, String[]::new, row -> row.getKey().sku()),
                column(rows, Long[]::new, row -> row.getValue().onHand()),
                column(rows, Long[]::new, row -> row.getValue().reserved()),
                column(rows, Boolean[]::new, row -> row.getValue().oversold()));
    }

    private void insertRestocks(List<NewRestock> fresh, RoundTrip trip) {
        if (fresh.isEmpty()) {
            return;
        }
        trip.update(
                """
                insert into restocks (order_id, refund_no, merchant_id, lines)
                select * from unnest(?::uuid[], ?::text[], ?::text[], ?::jsonb[])
                """,
                column(fresh, UUID[]::new, row -> row.reservation().orderId()),
                column(fresh, String[]::new, row -> row.restock().refundNo()),
                column(fresh, String[]::new, row -> row.reservation().merchantId()),
                column(fresh, String[]::new, row -> lines.write(row.restock().units())));
    }

    private Reservation reservation(ResultSet row, int number) throws SQLException {
        @Nullable String reason = row.getString("reason");
        return new Reservation(
                row.getObject("order_id", UUID.class),
                row.getString("merchant_id"),
                Coded.of(Status.class, row.getInt("state")),
                lines.read(row.getString("lines")),
                reason == null ? null : Reason.valueOf(reason),
                row.getString("short_sku"),
                row.getInt("version"));
    }

    private static Short state(Reservation reservation) {
        return (short) reservation.status().code();
    }

    private static @Nullable String reason(Reservation reservation) {
        @Nullable Reason reason = reservation.reason();
        return reason == null ? null : reason.name();
    }
}
