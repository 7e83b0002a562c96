package dev.paysaga.order.store;

import static dev.paysaga.saga.jdbc.Rows.column;

import dev.paysaga.order.domain.Reference;
import dev.paysaga.saga.jdbc.Pending;
import dev.paysaga.saga.jdbc.RoundTrip;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Lets one transaction at a time add orders to a reference. The locks are advisory, because its first order has no row to lock. */
final class ReferenceLocks {

    /** Replicas of all releases must agree on it. */
    private static final String KEY = "hashtextextended('reference/' || merchant_id || '/' || reference, 0)";

    private static final String GIVEN = "unnest(?::text[], ?::text[]) as r (merchant_id, reference)";

    private static final String LOCK =
            "select pg_advisory_xact_lock(key) from (select distinct %s as key from %s order by key) sorted"
                    .formatted(KEY, GIVEN);

    private static final String TRY_LOCK = "select * from %s where pg_try_advisory_xact_lock(%s)".formatted(GIVEN, KEY);

    /** A separate statement, so that it sees the order of a transaction that has just released the lock. */
    private static final String USED = """
            select * from %s
            where (select true from order_references o where o.reference = r.reference and o.merchant_id = r.merchant_id limit 1)
            """.formatted(GIVEN);

    private ReferenceLocks() {}

    /** Waits for the locks. They are sorted, and must be taken before any row, so that they cannot deadlock. */
    static void lock(Collection<Reference> references, RoundTrip trip) {
        trip.list((row, number) -> number, LOCK, merchants(references), names(references));
    }

    /** Returns those of these references that have no order, and that could be locked without waiting. */
    static Pending<Set<Reference>> lockUnused(Collection<Reference> references, RoundTrip trip) {
        if (references.isEmpty()) {
            return Set::of;
        }
        Pending<List<Reference>> locked = select(TRY_LOCK, references, trip);
        Pending<List<Reference>> used = select(USED, references, trip);
        return () -> {
            var unused = new HashSet<>(locked.get());
            used.get().forEach(unused::remove);
            return unused;
        };
    }

    private static Pending<List<Reference>> select(String sql, Collection<Reference> references, RoundTrip trip) {
        return trip.list(
                (row, number) -> new Reference(row.getString(1), row.getString(2)),
                sql,
                merchants(references),
                names(references));
    }

    static Object merchants(Collection<Reference> references) {
        return column(references, String[]::new, Reference::merchantId);
    }

    static Object names(Collection<Reference> references) {
        return column(references, String[]::new, Reference::name);
    }
}
