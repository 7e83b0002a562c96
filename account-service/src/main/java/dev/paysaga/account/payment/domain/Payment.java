package dev.paysaga.account.payment.domain;

import dev.paysaga.account.payment.domain.debts.InheritedDebts;
import dev.paysaga.account.payment.domain.debts.RefundDebts;
import dev.paysaga.account.payment.domain.debts.RefundStory;
import dev.paysaga.events.PaymentBalance;
import dev.paysaga.events.PostToSuspense;
import dev.paysaga.saga.Coded;
import dev.paysaga.saga.ImpossibleTransition;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The payment of one order, with its refunds.
 *
 * @param merchantId empty while {@link Status#UNSEEN}
 * @param terms null before a hold was requested: {@link Status#UNSEEN}, or {@link Status#CANCELED} in advance
 * @param reason why it was declined; null otherwise
 * @param refunds in the order of their requests
 * @param version incremented by each change
 * @param card null for a payment from a wallet
 */
public record Payment(
        UUID orderId,
        String merchantId,
        Status status,
        @Nullable Terms terms,
        @Nullable String reason,
        List<PaymentRefund> refunds,
        int version,
        @Nullable Card card) {

    /** Stored as its code. */
    public enum Status implements Coded {
        /** Not stored: no event about the order was handled yet. */
        UNSEEN(0),
        /** Card only: the payment page is requested. */
        CREATED(1),
        /** Card only: the payer can pay. */
        AUTHORIZING(2),
        /** The money is held. */
        AUTHORIZED(3),
        /** Card only: the capture is requested. */
        CAPTURING(4),
        /** The merchant has the money; a part may have been refunded. */
        CAPTURED(5),
        /** Captured, and a refund is being tried or in suspense. */
        REFUNDING(6),
        /** Captured and refunded in full. */
        REFUNDED(7),
        /** The hold was voided. */
        REVERSED(8),
        /** Declined. */
        FAILED(9),
        /** Canceled before a hold was requested: a fence that refuses the late request. */
        CANCELED(10),
        /** CHECKOUT only: the page can no longer be paid, and the provider has not decided. No call can end it. */
        PROCESSING(11);

        private final int code;

        Status(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }

        /** Whether the merchant got the money, also if it was refunded. */
        public boolean isCaptured() {
            return this == CAPTURED || this == REFUNDING || this == REFUNDED;
        }

        /** Whether money is held or captured, so that transfers can follow. */
        public boolean canMoveMoney() {
            return this == AUTHORIZED || isCaptured();
        }

        /** For wallets. {@link CardTransitions} has those of cards. */
        private Set<Status> successors() {
            return switch (this) {
                case UNSEEN -> EnumSet.of(AUTHORIZED, FAILED, CANCELED);
                case AUTHORIZED -> EnumSet.of(CAPTURED, REVERSED);
                case CAPTURED, REFUNDING -> EnumSet.of(CAPTURED, REFUNDING, REFUNDED);
                case REFUNDED -> EnumSet.of(REFUNDED);
                case REVERSED, FAILED, CANCELED, CREATED, AUTHORIZING, PROCESSING, CAPTURING ->
                    EnumSet.noneOf(Status.class);
            };
        }
    }

    public Payment {
        refunds = List.copyOf(refunds);
        if (terms == null && status != Status.UNSEEN && status != Status.CANCELED) {
            throw new IllegalStateException("the payment of order " + orderId + " is " + status + " and has no terms");
        }
        // An outside refund of a card payment can overlap a pending one.
        if (card == null && terms != null && claimed(refunds) > terms.amount()) {
            throw new IllegalStateException("the refunds of order " + orderId + " exceed its captured amount");
        }
    }

    /** A payment from a wallet. */
    public Payment(
            UUID orderId,
            String merchantId,
            Status status,
            @Nullable Terms terms,
            @Nullable String reason,
            List<PaymentRefund> refunds,
            int version) {
        this(orderId, merchantId, status, terms, reason, refunds, version, null);
    }

    /** The payment of an order about which no event was handled yet. */
    public static Payment unseen(UUID orderId) {
        return new Payment(orderId, "", Status.UNSEEN, null, null, List.of(), 0);
    }

    /** The refunded amount, paid to the payer or elsewhere, in minor units. */
    public long refundedAmount() {
        return refunds.stream()
                .filter(PaymentRefund::isPaid)
                .mapToLong(PaymentRefund::amount)
                .reduce(0, Math::addExact);
    }

    /** The refund of this number, if it was requested. */
    public Optional<PaymentRefund> refund(String refundNo) {
        return refunds.stream()
                .filter(refund -> refund.refundNo().equals(refundNo))
                .findFirst();
    }

    /** The provider's term for why a refund is pending or has failed; null if it gives none. */
    public @Nullable String providerReason(PaymentRefund refund) {
        return Optional.ofNullable(card)
                .flatMap(ofProvider -> ofProvider.shown(refund.refundNo()))
                .map(shown -> switch (shown.status()) {
                    case PENDING -> shown.pendingReason();
                    case FAILED -> shown.failureReason();
                    case SUCCEEDED -> null;
                })
                .orElse(null);
    }

    /** The same payment with its refunds, which are stored in a table of their own. */
    public Payment withRefunds(List<PaymentRefund> stored) {
        return new Payment(orderId, merchantId, status, terms, reason, stored, version, card);
    }

    /** The same payment with its provider's part, which is stored in tables of its own. */
    public Payment withCard(Card stored) {
        return new Payment(orderId, merchantId, status, terms, reason, refunds, version, stored);
    }

    /** In minor units; refunds do not reduce it. */
    public long capturedAmount() {
        if (card != null) {
            return card.captured();
        }
        return status.isCaptured() ? requireTerms().amount() : 0;
    }

    public Card requireCard() {
        return Objects.requireNonNull(card, "the payment is not by card");
    }

    /** The key of the account that the command adjusts: the one it names, or a side of this payment; null if neither. */
    public @Nullable String adjustedAccount(PostToSuspense command) {
        if (command.getAccount() != null) {
            return command.getAccount();
        }
        if (terms == null || !merchantId.equals(command.getMerchantId())) {
            return null;
        }
        return switch (Objects.requireNonNullElse(command.getSide(), "")) {
            case "PAYER" -> terms.payerAccount();
            case "MERCHANT" -> terms.merchantAccount();
            default -> null;
        };
    }

    Terms requireTerms() {
        return Objects.requireNonNull(terms, "the payment has no terms");
    }

    /** Who owes what. A wallet's refund in suspense is pending; a card's is a debt that waits for an operator. */
    public PaymentBalance balance() {
        long completed = sum(PaymentRefund.Status.COMPLETED);
        long paidOut = sum(PaymentRefund.Status.PAID_OUT);
        if (card == null) {
            long pending = sum(PaymentRefund.Status.TRYING) + sum(PaymentRefund.Status.SUSPENDED);
            return new PaymentBalance(false, capturedAmount(), completed, pending, 0, paidOut, 0, 0);
        }
        return new PaymentBalance(
                isUnwanted(),
                card.captured(),
                completed,
                sum(PaymentRefund.Status.PENDING),
                card.disputes().stream().mapToLong(Card.Dispute::withdrawn).sum(),
                paidOut,
                card.promises().promised(),
                card.promises().unintended());
    }

    /** What the refunds of a card payment are meant for, and which are still owed. */
    public RefundDebts debts() {
        return card == null
                ? new RefundDebts(balance(), List.of(), List.of())
                : InheritedDebts.complete(storedDebts(), requireCard().debt().number() > 0);
    }

    /** Without what an earlier release has stored in another form. */
    RefundDebts storedDebts() {
        return new RefundDebts(
                balance(), CardRefunds.states(this), requireCard().purposes().refunds());
    }

    RefundStory story() {
        return new RefundStory(debts(), requireTerms().currency());
    }

    /** Whether a card payment was canceled or declined, so that the merchant must not keep any money. */
    boolean isUnwanted() {
        return card != null && (reason != null || card.has(Card.Fact.CANCELED));
    }

    /** The amount of the refunds in this status. */
    long sum(PaymentRefund.Status of) {
        return refunds.stream()
                .filter(refund -> refund.status() == of)
                .mapToLong(PaymentRefund::amount)
                .reduce(0, Math::addExact);
    }

    Payment withStatus(Status next) {
        return new Payment(orderId, merchantId, checked(next), terms, reason, refunds, version + 1);
    }

    Payment authorized(String merchant, Terms agreed) {
        return new Payment(orderId, merchant, checked(Status.AUTHORIZED), agreed, null, refunds, version + 1);
    }

    Payment declined(String merchant, Terms asked, String because) {
        return new Payment(orderId, merchant, checked(Status.FAILED), asked, because, refunds, version + 1);
    }

    Payment fenced(String merchant) {
        return new Payment(orderId, merchant, checked(Status.CANCELED), null, null, refunds, version + 1);
    }

    /** With this refund added or replaced; the status follows from all refunds. */
    Payment with(PaymentRefund changed) {
        var next = new ArrayList<>(refunds);
        int place = placeOf(changed.refundNo());
        if (place < 0) {
            next.add(changed);
        } else {
            next.set(place, changed);
        }
        return new Payment(
                orderId,
                merchantId,
                checked(statusAfter(next, requireTerms().amount())),
                terms,
                reason,
                next,
                version + 1);
    }

    private int placeOf(String refundNo) {
        for (int i = 0; i < refunds.size(); i++) {
            if (refunds.get(i).refundNo().equals(refundNo)) {
                return i;
            }
        }
        return -1;
    }

    static Status statusAfter(List<PaymentRefund> next, long captured) {
        if (next.stream().anyMatch(PaymentRefund::isOpen)) {
            return Status.REFUNDING;
        }
        long paid = next.stream()
                .filter(PaymentRefund::isPaid)
                .mapToLong(PaymentRefund::amount)
                .reduce(0, Math::addExact);
        return paid > 0 && paid >= captured ? Status.REFUNDED : Status.CAPTURED;
    }

    private Status checked(Status next) {
        if (!status.successors().contains(next)) {
            throw new ImpossibleTransition(this, next);
        }
        return next;
    }

    private static long claimed(List<PaymentRefund> refunds) {
        return refunds.stream()
                .filter(PaymentRefund::isClaimed)
                .mapToLong(PaymentRefund::amount)
                .reduce(0, Math::addExact);
    }

    @Override
    public String toString() {
        return "the " + status + " payment of order " + orderId;
    }
}
