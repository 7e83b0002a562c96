package dev.paysaga.account.payment;

import dev.paysaga.account.payment.domain.Card;
import dev.paysaga.account.payment.domain.Payment;
import dev.paysaga.account.payment.domain.Terms;
import dev.paysaga.events.OrderCanceled;
import dev.paysaga.events.ReferenceMark;
import dev.paysaga.saga.jdbc.BatchStatement;
import dev.paysaga.saga.jdbc.RoundTrip;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Stores the marks of references, and requests a check for each changed reference that bank transfers have paid. */
final class ReferenceChanges {

    /** For retained events of release 0.6.0. */
    private static final BatchStatement<OrderCanceled> HOLD = new BatchStatement<OrderCanceled>(
                    "insert into held_references ({columns}) select * from unnest({arrays}) on conflict do nothing")
            .text("merchant_id", OrderCanceled::getMerchantId)
            .text("reference", OrderCanceled::getHeldReference);

    /** A removal is final, so the order of the events does not matter. */
    private static final BatchStatement<OrderCanceled> MARK = new BatchStatement<OrderCanceled>("""
            with marks as (
                insert into reference_marks as m ({columns})
                select distinct on (order_id) * from unnest({arrays}) e ({columns}) order by order_id, removed desc
                on conflict (order_id) do update set removed = m.removed or excluded.removed
                returning order_id, reference)
            insert into payment_references select * from marks on conflict do nothing
            """)
            .uuid("order_id", OrderCanceled::getOrderId)
            .text("merchant_id", OrderCanceled::getMerchantId)
            .text("reference", event -> mark(event).getReference())
            .text("currency", event -> mark(event).getCurrency())
            .bigint("amount", event -> mark(event).getAmount())
            .bool("removed", event -> mark(event).getRemoved());

    private static final BatchStatement<String> CHECK =
            new BatchStatement<String>("""
            insert into invoice_checks ({columns}) select * from unnest((select {arrays})) r (reference)
            where (select true from line_shares s where s.reference = r.reference limit 1)
            """).text("reference", reference -> reference);

    private ReferenceChanges() {}

    static void save(LockedPayments changed, RoundTrip trip) {
        List<OrderCanceled> events = changed.referenceHolds();
        HOLD.update(
                events.stream()
                        .filter(event -> event.getHeldReference() != null)
                        .toList(),
                trip);
        MARK.update(events.stream().filter(event -> event.getMark() != null).toList(), trip);
        Stream<String> marked = events.stream()
                .map(event -> event.getHeldReference() instanceof String held
                        ? held
                        : mark(event).getReference());
        CHECK.update(
                Stream.concat(marked, changed.changed().flatMap(ReferenceChanges::reference))
                        .distinct()
                        .toList(),
                trip);
    }

    /** Release 0.5.0 stored it only in a card's options. */
    private static Stream<String> reference(Payment payment) {
        return Optional.ofNullable(payment.terms())
                .map(Terms::reference)
                .or(() -> Optional.ofNullable(payment.card()).map(Card::options).map(Card.Options::reference))
                .stream();
    }

    private static ReferenceMark mark(OrderCanceled event) {
        return Objects.requireNonNull(event.getMark());
    }
}
