package dev.paysaga.account.settlement.domain;

import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.statements.Line;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What card payments know about a provider's lines. */
public final class PaymentFacts {

    /** These change a payment long after its capture, when only a callback or the provider's recent events would report them. */
    public static final Set<Line.Kind> ASKED_KINDS =
            Set.of(Line.Kind.REFUND, Line.Kind.REFUND_FAILURE, Line.Kind.DISPUTE, Line.Kind.DISPUTE_REVERSAL);

    /** The charge or refund, by the id of its balance transaction. */
    private final Map<String, String> references = new HashMap<>();

    private final Set<String> pendingRefunds = new HashSet<>();

    /** The charges that have not succeeded, by their id. */
    private final Map<String, Snapshot> unpaidCharges = new HashMap<>();

    /** The payment's currency, by the id of a refund or charge that has not succeeded. */
    private final Map<String, String> unpaid = new HashMap<>();

    private final Set<UUID> unasked;

    /** With no question to the provider outstanding. */
    public PaymentFacts(List<Snapshot> snapshots) {
        this(snapshots, Set.of());
    }

    /** @param unasked the lines of {@link #ASKED_KINDS} about which the provider has yet to respond */
    public PaymentFacts(List<Snapshot> snapshots, Set<UUID> unasked) {
        this.unasked = unasked;
        for (Snapshot snapshot : snapshots) {
            String charge = snapshot.references().charge();
            link(snapshot.references().balanceTransaction(), charge);
            link(snapshot.references().failureBalanceTransaction(), charge);
            if (charge != null && snapshot.status() != Snapshot.Status.CAPTURED) {
                unpaidCharges.put(charge, snapshot);
                unpaid.put(charge, snapshot.currency());
            }
            for (Snapshot.Refund refund : snapshot.refunds()) {
                link(refund.balanceTransaction(), refund.id());
                link(refund.failureBalanceTransaction(), refund.id());
                if (refund.status() == Snapshot.RefundStatus.PENDING) {
                    pendingRefunds.add(refund.id());
                }
                if (refund.status() != Snapshot.RefundStatus.SUCCEEDED) {
                    unpaid.put(refund.id(), snapshot.currency());
                }
            }
        }
    }

    /** Adds the reference, which a report can lack. A charge's failure can name another object, and gets the charge's id instead. */
    public StatementLine complete(StatementLine line) {
        String known = references.get(line.providerId());
        return known != null && (line.providerRef() == null || line.kind() == Line.Kind.OTHER)
                ? line.withReference(known)
                : line;
    }

    /** The references and transaction ids of the lines that can offset this one. */
    public Stream<String> counterparts(StatementLine line) {
        if (unpaidCharges.get(line.providerRef()) instanceof Snapshot snapshot) {
            Snapshot.References ids = snapshot.references();
            return Stream.of(ids.charge(), ids.balanceTransaction(), ids.failureBalanceTransaction())
                    .filter(Objects::nonNull);
        }
        return line.isRefund() || line.kind() == Line.Kind.OTHER
                ? Stream.ofNullable(line.providerRef())
                : Stream.empty();
    }

    /**
     * Whether the line is a charge that the provider has not decided, or that has failed in a line that is yet to come.
     *
     * @param processed whether matching has seen the line with this transaction id
     */
    boolean isPendingCharge(StatementLine line, Predicate<String> processed) {
        return line.kind() == Line.Kind.CHARGE
                && unpaidCharges.get(line.providerRef()) instanceof Snapshot snapshot
                && (snapshot.references().failureBalanceTransaction() instanceof String failure
                        ? !processed.test(failure)
                        : snapshot.status() == Snapshot.Status.PROCESSING);
    }

    boolean isUnasked(StatementLine line) {
        return unasked.contains(line.id());
    }

    boolean isPendingRefund(StatementLine line) {
        return line.kind() == Line.Kind.REFUND && pendingRefunds.contains(line.providerRef());
    }

    /** Whether the line is about a pending or failed refund or charge in another currency than this one. */
    boolean isConvertedAndUnpaid(StatementLine line, String currency) {
        return !unpaid.getOrDefault(line.providerRef(), currency).equals(currency);
    }

    private void link(@Nullable String transaction, @Nullable String reference) {
        if (transaction != null && reference != null) {
            references.put(transaction, reference);
        }
    }
}
