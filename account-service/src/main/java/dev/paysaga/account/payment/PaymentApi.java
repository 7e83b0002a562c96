package dev.paysaga.account.payment;

import dev.paysaga.account.payment.domain.Card;
import dev.paysaga.account.payment.domain.Payment;
import dev.paysaga.account.payment.domain.Terms;
import dev.paysaga.account.payment.domain.debts.RefundDebts;
import dev.paysaga.account.payment.domain.debts.RefundPurpose;
import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.account.shared.Owner;
import dev.paysaga.saga.Names;
import dev.paysaga.saga.openapi.ApiOperation;
import dev.paysaga.saga.web.Caller;
import dev.paysaga.saga.web.Problem;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/** The payments of a merchant's orders. Operators without a merchant read those of all merchants. */
@RestController
class PaymentApi {

    /** A shop's key needs no access to wallets in order to see the payments of its orders. */
    private static final String MAY_READ =
            "hasAnyAuthority('SCOPE_accounts:read', 'SCOPE_orders:read', 'SCOPE_ops', 'SCOPE_ops:read')";

    private final PaymentStore store;
    private final CardStore cards;
    private final PaymentBatches batches;
    private final PaymentPayers payers;

    PaymentApi(PaymentStore store, CardStore cards, PaymentBatches batches, PaymentPayers payers) {
        this.payers = payers;
        this.store = store;
        this.cards = cards;
        this.batches = batches;
    }

    @GetMapping("/v1/payments/{orderId}")
    @ApiOperation("Reads an order's payment")
    @PreAuthorize(MAY_READ)
    PaymentView get(@PathVariable UUID orderId, @RequestParam @Nullable String merchantId, Caller caller) {
        return withPayer(find(orderId, Owner.visibleTo(caller, merchantId)), caller);
    }

    @GetMapping("/v1/payments")
    @ApiOperation(value = "Finds a card payment by one of the provider's ids", problems = "404 not-found")
    @PreAuthorize(MAY_READ)
    PaymentView search(@RequestParam String providerRef, Caller caller) {
        String merchantId = Owner.visibleTo(caller, null);
        return cards.ordersOf(Names.normalized(providerRef)).stream()
                .flatMap(orderId -> store.find(orderId, merchantId).stream())
                .findFirst()
                .map(payment -> withPayer(payment, caller))
                .orElseThrow(() -> Problem.notFound("A payment with this providerRef"));
    }

    @PostMapping("/v1/payments/{orderId}/inquiries")
    @ResponseStatus(HttpStatus.ACCEPTED)
    @ApiOperation(
            value = "Starts a status check at the provider; returns the payment's state before the check",
            problems = "409 no-provider-payment")
    @PreAuthorize("hasAnyAuthority('SCOPE_accounts:write', 'SCOPE_orders:write', 'SCOPE_ops')")
    PaymentView inquire(@PathVariable UUID orderId, Caller caller) {
        Payment payment = atProvider(orderId, caller);
        batches.inquireSoon(payment);
        return PaymentView.of(payment, null, caller);
    }

    @PostMapping("/v1/payments/{orderId}/erasures")
    @ApiOperation(
            value = "Erases the payer's details of a payment, also against later status checks",
            problems = "409 no-provider-payment")
    @PreAuthorize("hasAnyAuthority('SCOPE_accounts:write', 'SCOPE_ops')")
    PayerErasure erase(@PathVariable UUID orderId, Caller caller) {
        return new PayerErasure(
                orderId, payers.erase(atProvider(orderId, caller).orderId(), caller.subject()));
    }

    record PayerErasure(UUID orderId, Instant erasedAt) {}

    private PaymentView withPayer(Payment payment, Caller caller) {
        return PaymentView.of(payment, payment.card() == null ? null : payers.find(payment.orderId()), caller);
    }

    private Payment atProvider(UUID orderId, Caller caller) {
        Payment payment = find(orderId, Owner.visibleTo(caller, null));
        if (payment.card() == null || payment.requireCard().providerAccountId() == null) {
            throw Problem.of(
                    HttpStatus.CONFLICT, "no-provider-payment", "Order " + orderId + " has no payment at a provider.");
        }
        return payment;
    }

    private Payment find(UUID orderId, @Nullable String merchantId) {
        return store.find(orderId, merchantId).orElseThrow(() -> Problem.notFound("The payment of order " + orderId));
    }

    /**
     * A payment as the API shows it, with money in minor units.
     *
     * @param merchantId whose order it is
     * @param payerAccountId null if the order was canceled before a hold was requested, as are currency and amount; null for a card
     * @param reason why it was declined; null if it was not
     * @param payer null until the payer has completed the page, after an erasure, and in the response to a POST
     */
    record PaymentView(
            UUID orderId,
            String merchantId,
            String status,
            @Nullable String reason,
            @Nullable String payerAccountId,
            @Nullable String currency,
            @Nullable Long amount,
            long capturedAmount,
            long refundedAmount,
            List<RefundView> refunds,
            @Nullable CardView card,
            Snapshot.@Nullable Payer payer,
            int version) {

        static PaymentView of(Payment payment, Snapshot.@Nullable Payer payer, Caller caller) {
            Card card = payment.card();
            Terms terms = payment.terms();
            return new PaymentView(
                    payment.orderId(),
                    payment.merchantId(),
                    payment.status().name(),
                    payment.reason(),
                    terms == null || card != null
                            ? null
                            : terms.payerAccount()
                                    .substring(payment.merchantId().length() + 1),
                    terms == null ? null : terms.currency(),
                    terms == null ? null : terms.amount(),
                    payment.capturedAmount(),
                    payment.refundedAmount(),
                    RefundView.of(payment),
                    card == null ? null : CardView.of(card, Owner.isOperator(caller)),
                    payer,
                    payment.version());
        }
    }

    /**
     * @param nextAttemptAt time of the next attempt; null if there is none
     * @param providerReason the provider's term for why a card refund is pending or has failed; null if it gives none
     * @param replaces the refunds that a card refund repeats, each with the part of its amount; the rest is a new return
     * @param unclear the part of the amount about which staff have yet to answer
     * @param asked whether the open REFUND_UNCLEAR work order is about this refund
     * @param waiting whether it is not sent until staff have answered
     * @param owed what the payer still lacks because it failed
     * @param waived the part of its debt that staff have written off
     */
    record RefundView(
            String refundNo,
            long amount,
            String status,
            int attempts,
            @Nullable Instant nextAttemptAt,
            @Nullable String reason,
            @Nullable String providerReason,
            Map<String, Long> replaces,
            long unclear,
            boolean asked,
            boolean waiting,
            long owed,
            long waived) {

        static List<RefundView> of(Payment payment) {
            RefundDebts debts = payment.debts();
            Map<String, Long> owed = debts.owed();
            RefundPurpose question = debts.question();
            return payment.refunds().stream()
                    .map(refund -> {
                        RefundPurpose purpose = debts.purpose(refund.refundNo());
                        return new RefundView(
                                refund.refundNo(),
                                refund.amount(),
                                refund.status().name(),
                                refund.attempts(),
                                refund.nextAttemptAt(),
                                refund.reason(),
                                payment.providerReason(refund),
                                purpose == null ? Map.of() : purpose.replaces(),
                                purpose == null ? 0 : debts.unclear(purpose),
                                purpose != null && purpose.equals(question),
                                debts.waits(refund.refundNo()),
                                owed.getOrDefault(refund.refundNo(), 0L),
                                purpose == null ? 0 : purpose.waived());
                    })
                    .toList();
        }
    }
}
