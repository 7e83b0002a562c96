package dev.paysaga.account.payment.domain;

import dev.paysaga.account.payment.domain.debts.RefundDebts;
import dev.paysaga.account.payment.domain.debts.RefundPurpose;
import dev.paysaga.account.provider.domain.ProviderCall;
import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import dev.paysaga.events.OrderPayment;
import dev.paysaga.events.PaymentBalanceChanged;
import dev.paysaga.events.PendingRefund;
import dev.paysaga.events.RefundFacts;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part of a payment that concerns its provider. Stored as JSON, so components must keep their names.
 *
 * @param providerAccountId null if the payment needs no provider, or was declined for lack of one
 * @param description names the order at the provider
 * @param timeoutSeconds how long the payer has to pay; null if order-service's default applies
 * @param options null for a page that offers only cards and has no other option
 * @param page null until its URL is published
 * @param captured minor units
 * @param snapshot the last one that was applied; the ledger always agrees with it
 * @param refundNos the refund's number, by the provider's id of the refund
 * @param disputes as last published
 * @param review as last published; null if none was
 * @param mismatches how many PROVIDER_MISMATCH work orders it has had
 * @param processingSince when an inquiry first showed it as processing; null if none has
 * @param promises what its balance needs beyond its refunds and disputes
 * @param published its last PaymentBalanceChanged
 * @param debt its last work order about a debt that is not in suspense
 * @param purposes of its refunds; stored in a column of their own, which older replicas leave alone
 * @param calls oldest first; stored in a table of their own
 */
public record Card(
        @Nullable UUID providerAccountId,
        String description,
        String returnUrl,
        @Nullable Long timeoutSeconds,
        @Nullable Options options,
        @Nullable Page page,
        Set<Fact> facts,
        long captured,
        @Nullable Snapshot snapshot,
        Map<String, String> refundNos,
        List<Dispute> disputes,
        @Nullable FraudReview review,
        int mismatches,
        @Nullable Instant processingSince,
        Promises promises,
        Published published,
        Debt debt,
        Purposes purposes,
        List<CardCall> calls) {

    /** Stored by name. */
    public enum Fact {
        /** OrderConfirmed was received. */
        CONFIRMED,
        /** OrderCanceled was received. */
        CANCELED,
        /** PaymentVoided was published, or an operator has ended the payment: OrderCanceled is answered at once. */
        VOIDED,
        /** The captured amount goes to suspense. */
        CAPTURE_SUSPENDED,
        /** The provider's latest response did not fit, so no call is sent. */
        MISMATCH,
        /** An operator has closed the work order about that. */
        MISMATCH_WRITTEN_OFF,
        /** PaymentProcessing was published. */
        PROCESSING,
        /** Release 0.4.0 has opened its REPAID_TWICE work order, which {@link Debts} has not taken over yet. */
        REPAID_TWICE,
        /** A newer order has had the page closed. Unlike after OrderCanceled, a payment that the payer has made is kept. */
        REPLACED
    }

    /**
     * @param anyMethod whether the order's method is CHECKOUT
     * @param purchase what the page shows instead of the description
     * @param reference the order's
     */
    public record Options(
            boolean anyMethod,
            @Nullable String cancelUrl,
            @Nullable String locale,
            @Nullable String purchase,
            @Nullable String reference) {
        static final Options NONE = new Options(false, null, null, null, null);
    }

    /** The provider's payment page. */
    public record Page(String reference, String url) {}

    /**
     * @param withdrawn minor units that the provider has taken and not reinstated
     * @param open whether it is undecided; null if release 0.3.0 published it, so that the next inquiry publishes it again
     */
    public record Dispute(
            String disputeId,
            String status,
            long amount,
            long withdrawn,
            @Nullable Instant dueBy,
            int version,
            @Nullable Boolean open) {}

    /** @param version counts the changes of all reviews of the payment */
    public record FraudReview(
            String reviewId,
            Snapshot.ReviewStatus status,
            @Nullable String reason,
            int version) {}

    /**
     * {@link dev.paysaga.events.PaymentBalance} explains the amounts, which follow from {@link RefundDebts}. They are stored because
     * release 0.5.0 decides by them.
     *
     * @param limits by the number of an operator's refund that may still be sent: the most that the payer may have got back with it
     */
    public record Promises(long promised, long unintended, Map<String, Long> limits) {

        static final Promises NONE = new Promises(0, 0, Map.of());

        public Promises {
            limits = Map.copyOf(limits);
        }

        Promises with(long nextPromised, long nextUnintended) {
            return new Promises(nextPromised, nextUnintended, limits);
        }

        /** @param limit null removes it */
        Promises withLimit(String refundNo, @Nullable Long limit) {
            var next = new HashMap<>(limits);
            next.compute(refundNo, (number, old) -> limit);
            return new Promises(promised, unintended, next);
        }
    }

    /**
     * @param pending the numbers of its pending refunds
     * @param refunds a digest of its RefundFacts; null if it had none, or release 0.5.0 has stored the card since
     */
    public record Published(
            long taken,
            long refunded,
            long paidElsewhere,
            long promised,
            long unintended,
            Set<String> pending,
            @Nullable UUID refunds,
            int version) {

        static final Published NONE = new Published(0, 0, 0, 0, 0, Set.of(), null, 0);

        public Published {
            pending = Set.copyOf(pending);
        }

        static Published of(PaymentBalanceChanged event) {
            return new Published(
                    event.getTaken(),
                    event.getRefunded(),
                    event.getPaidElsewhere(),
                    event.getPromised(),
                    event.getUnintended(),
                    event.getPendingRefunds().stream()
                            .map(PendingRefund::getRefundNo)
                            .collect(Collectors.toSet()),
                    event.getRefunds() instanceof List<RefundFacts> facts ? digest(facts) : null,
                    event.getVersion());
        }

        /** Through RefundPurpose, whose map is sorted. */
        private static UUID digest(List<RefundFacts> facts) {
            String text = facts.stream()
                    .map(refund -> RefundPurpose.of(refund) + " " + refund.getOwed()
                            + (refund.getWaiting() == null ? "" : " waiting"))
                    .collect(Collectors.joining());
            return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
        }

        /** Whether this tells the order all that the other would. */
        boolean covers(Published other) {
            return pending.containsAll(other.pending)
                    && equals(new Published(
                            other.taken,
                            other.refunded,
                            other.paidElsewhere,
                            other.promised,
                            other.unintended,
                            pending,
                            other.refunds,
                            version));
        }
    }

    /**
     * @param number counts the payment's work orders about debts
     * @param kind null once nothing is owed
     * @param owedToPayer minor units; negative if the payer owes them
     * @param open false once an operator has decided about this amount
     */
    public record Debt(int number, AccountWorkOrder.@Nullable Kind kind, long owedToPayer, boolean open) {

        static final Debt NONE = new Debt(0, null, 0, false);

        Debt closed() {
            return new Debt(number, kind, owedToPayer, false);
        }
    }

    /**
     * @param refunds in the order in which they were classified
     * @param asked the open REFUND_UNCLEAR work order; null if there is none
     * @param questions how many of those it has had
     */
    public record Purposes(
            List<RefundPurpose> refunds, @Nullable UUID asked, int questions) {

        public static final Purposes NONE = new Purposes(List.of(), null, 0);

        public Purposes {
            refunds = List.copyOf(refunds);
        }

        Purposes with(List<RefundPurpose> next) {
            return new Purposes(next, asked, questions);
        }

        Purposes asking(UUID workOrder) {
            return new Purposes(refunds, workOrder, questions + 1);
        }

        Purposes answered() {
            return new Purposes(refunds, null, questions);
        }
    }

    public Card {
        purposes = Objects.requireNonNullElse(purposes, Purposes.NONE);
        // The rows of release 0.4.0 lack these three.
        promises = Objects.requireNonNullElse(promises, Promises.NONE);
        published = Objects.requireNonNullElse(published, Published.NONE);
        debt = Objects.requireNonNullElse(debt, Debt.NONE);
        facts = Set.copyOf(facts);
        refundNos = Map.copyOf(refundNos);
        disputes = List.copyOf(disputes);
        calls = List.copyOf(calls);
    }

    static Card of(
            @Nullable UUID providerAccountId, String description, OrderPayment terms, @Nullable String reference) {
        var options = new Options(
                terms.getMethod().equals("CHECKOUT"),
                terms.getCancelUrl(),
                terms.getLocale(),
                terms.getDescription(),
                reference);
        return new Card(
                providerAccountId,
                description,
                terms.getReturnUrl(),
                terms.getTimeoutSeconds(),
                options.equals(Options.NONE) ? null : options,
                null,
                Set.of(),
                0,
                null,
                Map.of(),
                List.of(),
                null,
                0,
                null,
                Promises.NONE,
                Published.NONE,
                Debt.NONE,
                Purposes.NONE,
                List.of());
    }

    public Card withCalls(List<CardCall> next) {
        return with(purposes, next);
    }

    /** The same card with the parts that are not in its JSON. */
    public Card with(Purposes nextPurposes, List<CardCall> nextCalls) {
        return new Card(
                providerAccountId,
                description,
                returnUrl,
                timeoutSeconds,
                options,
                page,
                facts,
                captured,
                snapshot,
                refundNos,
                disputes,
                review,
                mismatches,
                processingSince,
                promises,
                published,
                debt,
                nextPurposes,
                nextCalls);
    }

    /** The names of the components that its JSON need not have. */
    public List<String> unusedParts() {
        return Stream.of(
                        "purposes",
                        promises.equals(Promises.NONE) ? "promises" : "",
                        published.equals(Published.NONE) ? "published" : "",
                        debt.equals(Debt.NONE) ? "debt" : "")
                .filter(name -> !name.isEmpty())
                .toList();
    }

    public boolean has(Fact fact) {
        return facts.contains(fact);
    }

    /** The merchant's number of the order, which the description ends with. */
    public String orderNo() {
        return description.substring(
                Math.min(description.length(), ProviderCall.Start.describe("").length()));
    }

    boolean offersAnyMethod() {
        return options != null && options.anyMethod();
    }

    public @Nullable String pageReference() {
        return page == null ? null : page.reference();
    }

    /** When the hold expires; null if nothing is held. */
    public @Nullable Instant captureBefore() {
        return snapshot != null && snapshot.status() == Snapshot.Status.HELD ? snapshot.captureBefore() : null;
    }

    Snapshot.@Nullable Instructions instructions() {
        return snapshot == null ? null : snapshot.instructions();
    }

    /** Whether the payer's details can still change. They are final once the money is held or captured. */
    public boolean awaitsPayer() {
        return snapshot == null || snapshot.status().progress() == 0;
    }

    public boolean hasOpenDispute() {
        return snapshot != null && snapshot.disputes().stream().anyMatch(Snapshot.Dispute::open);
    }

    @Nullable
    Dispute dispute(String id) {
        return disputes.stream()
                .filter(known -> known.disputeId().equals(id))
                .findFirst()
                .orElse(null);
    }

    boolean hasOpenReview() {
        return review != null && review.status() == Snapshot.ReviewStatus.OPEN;
    }

    /** The refund of this number, as the provider last showed it. */
    public Optional<Snapshot.Refund> shown(String refundNo) {
        return snapshot == null
                ? Optional.empty()
                : snapshot.refunds().stream()
                        .filter(refund -> refundNo.equals(refundNos.get(refund.id())))
                        .findFirst();
    }

    /** All of the provider's ids that belong to this payment. */
    public Set<String> references() {
        var ids = new HashSet<String>();
        Consumer<@Nullable String> add = id -> Optional.ofNullable(id).ifPresent(ids::add);
        add.accept(pageReference());
        add.accept(review == null ? null : review.reviewId());
        if (snapshot != null) {
            add.accept(snapshot.references().payment());
            add.accept(snapshot.references().charge());
            add.accept(snapshot.references().balanceTransaction());
            add.accept(snapshot.references().failureBalanceTransaction());
            for (Snapshot.Refund refund : snapshot.refunds()) {
                ids.add(refund.id());
                add.accept(refund.balanceTransaction());
                add.accept(refund.failureBalanceTransaction());
            }
            snapshot.disputes().forEach(dispute -> ids.add(dispute.id()));
            CardPostings.disputeTransactions(snapshot).forEach(line -> ids.add(line.id()));
        }
        return ids;
    }

    List<CardCall> openCalls() {
        return calls.stream().filter(CardCall::open).toList();
    }
}
