package dev.paysaga.simulation;

import dev.paysaga.account.payment.domain.Card;
import dev.paysaga.account.payment.domain.CardCall;
import dev.paysaga.account.payment.domain.Payment;
import dev.paysaga.account.payment.domain.debts.RefundDebts;
import dev.paysaga.account.payment.domain.debts.RefundPurpose;
import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.events.RefundKind;
import dev.paysaga.simulation.AccountRole.Money;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Judges each refund that Paysaga sends or refuses, and each debt that staff settle, by the payer's {@link Entitlement} at that moment.
 * Every step gets a verdict, without exception.
 */
final class RefundVerdicts {

    private final Payment payment;
    private final Card card;
    private final ProviderBooks books;
    private final Pocket pocket;
    private final Entitlement due;

    RefundVerdicts(Money money, ProviderBooks books, Pocket pocket) {
        this.payment = money.payment();
        this.card = payment.requireCard();
        this.books = books;
        this.pocket = pocket;
        this.due = new Entitlement(money.payment(), books, pocket);
    }

    Pocket sent(CardCall call) {
        boolean twice = parts(call).stream().anyMatch(part -> part.amount() > due.lacks(part.item()));
        return pocket.judged(excess("Paysaga sends", call.amount()))
                .judged(twice ? call.number() + " pays a return twice" : null);
    }

    private List<CardCall> later(CardCall call) {
        return card.calls().stream()
                .dropWhile(other -> !other.id().equals(call.id()))
                .skip(1)
                .toList();
    }

    /** For a refund that Paysaga refuses by itself. */
    Pocket refused(CardCall call) {
        if ("CHARGE_DISPUTED".equals(call.refusal())) {
            return pocket.judged(books.disputed().size() == 1 ? null : call.number() + " is refused without a dispute");
        }
        List<CardCall> later = later(call);
        List<CardCall> inFlight = card.calls().stream()
                .filter(other ->
                        other.kind() == CardCall.Kind.REFUND && other.open() && other.state() != CardCall.State.REFUSED)
                .filter(other -> made(other).findAny().isEmpty() && (other.sends() > 0 || !later.contains(other)))
                .toList();
        long back = books.returning()
                + pocket.paidElsewhere()
                + inFlight.stream().mapToLong(CardCall::amount).sum();
        long unknownToCaller = later.stream()
                .filter(other -> inFlight.contains(other)
                        || made(other).anyMatch(refund -> refund.status() != Snapshot.RefundStatus.FAILED))
                .mapToLong(CardCall::amount)
                .sum();
        if (parts(call).isEmpty()
                || back + call.amount() > books.captured()
                || card.promises().limits().get(call.number()) instanceof Long limit
                        && back - unknownToCaller + call.amount() > limit) {
            return pocket.declining(call.number());
        }
        boolean twice = parts(call).stream()
                .anyMatch(part -> part.amount() + meantFor(part.item(), inFlight) > due.lacks(part.item()));
        return pocket.judged(twice ? null : call.number() + " is due, and is refused");
    }

    /**
     * Staff pay elsewhere, or give a voucher.
     *
     * @param shown the amount by failed refund, as the work order listed it; empty for a canceled order
     */
    Pocket settled(long amount, Map<String, Long> shown, boolean paid, boolean all) {
        long total = paid || !all ? amount : amount + due.beyondPayment();
        var byItem = new HashMap<String, Long>();
        long left = total;
        for (Map.Entry<String, Long> debt : shown.entrySet()) {
            List<String> items = Meant.by(debt.getKey(), 1).reversed().stream()
                    .map(Meant::item)
                    .toList();
            left -= spread(debt.getValue(), items, byItem);
        }
        left -= all ? spread(left, due.items(), byItem) : 0;
        Pocket judged = pocket.judged(left > 0 && !shown.isEmpty() ? "staff make a return good twice" : null);
        return paid
                ? judged.judged(excess("the payer is paid", amount)).paid(amount, byItem)
                : judged.waiving(total, byItem);
    }

    /**
     * Staff accept that the payer owes this amount. What refunds have paid too much then counts as due, as far as an inquiry has shown
     * them. A chargeback does not.
     */
    Pocket accepted(long amount) {
        ProviderBooks shown = books.with(Objects.requireNonNull(card.snapshot()).refunds(), books.disputed());
        var seen = new Entitlement(payment, shown, pocket);
        var byItem = new HashMap<>(seen.acceptedExcess());
        long left = Math.clamp(-seen.items().stream().mapToLong(seen::lacks).sum() - seen.accepted(), 0, amount);
        for (String item : seen.items()) {
            long part = Math.clamp(-seen.lacks(item) - byItem.getOrDefault(item, 0L), 0, left);
            byItem.merge(item, part, Long::sum);
            left -= part;
        }
        Pocket next = pocket.accepting(0, byItem);
        return next.accepting(new Entitlement(payment, shown, next).granted() - seen.granted() - amount, byItem);
    }

    /**
     * An acceptance ends when an inquiry shows that its duplicate has failed: until then, work orders leave that duplicate out. Another
     * one takes it over only if staff have identified it before.
     */
    Pocket stillAccepted() {
        RefundDebts debts = payment.debts();
        List<Snapshot.Refund> identified = Objects.requireNonNull(card.snapshot()).refunds().stream()
                .filter(refund -> !(debts.purpose(Entitlement.number(refund)) instanceof RefundPurpose purpose
                        && debts.unclear(purpose) > 0))
                .toList();
        var known = new Entitlement(payment, books.with(identified, books.disputed()), pocket);
        return pocket.accepting(pocket.accepted(), known.acceptedExcess());
    }

    private long spread(long amount, List<String> items, Map<String, Long> byItem) {
        long left = amount;
        for (String item : items) {
            long part = Math.min(left, due.lacks(item) - byItem.getOrDefault(item, 0L));
            if (part > 0) {
                byItem.merge(item, part, Long::sum);
                left -= part;
            }
        }
        return amount - left;
    }

    @Nullable
    String excess(String what, long amount) {
        long back = books.returning() + pocket.paidElsewhere();
        return back + amount <= books.captured()
                ? null
                : what + " " + amount + " after " + back + " of " + books.captured() + " went back";
    }

    private Stream<Snapshot.Refund> made(CardCall call) {
        return books.refunds().stream().filter(refund -> call.id().equals(refund.callId()));
    }

    private static long meantFor(String item, List<CardCall> calls) {
        return Meant.sum(calls.stream()
                .flatMap(call -> parts(call).stream())
                .filter(part -> part.item().equals(item))
                .toList());
    }

    /** The refund of a canceled order is for no item. */
    private static List<Meant> parts(CardCall call) {
        return RefundKind.of(call.number()) == RefundKind.REQUESTED
                ? Meant.by(call.number(), call.amount())
                : List.of();
    }
}
