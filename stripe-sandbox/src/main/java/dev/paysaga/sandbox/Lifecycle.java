package dev.paysaga.sandbox;

import static java.util.Objects.requireNonNull;

import dev.paysaga.sandbox.Payment.Attempt;
import dev.paysaga.sandbox.Payment.Dispute;
import dev.paysaga.sandbox.Payment.DisputeStatus;
import dev.paysaga.sandbox.Payment.Refund;
import dev.paysaga.sandbox.Payment.RefundStatus;
import dev.paysaga.sandbox.Payment.Stage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The steps of a payment, shared by API, pay page, dashboard and clock. Each runs in a transaction of the account. */
record Lifecycle(Account account) {
    private static final long REFUND_DELAY_SECONDS = 60;

    Payment start(Payment.Terms terms) {
        Amounts.checkTotal(terms.amount(), terms.currency());
        return save(new Payment(terms, Stage.WAITING, null, null, List.of(), List.of(), null));
    }

    Payment pay(Payment payment, TestCard card, @Nullable String email) {
        var attempt =
                new Attempt(nextAttempt(payment), card, null, email, account.now(), card == TestCard.DECLINED, null);
        return card == TestCard.THREE_D_SECURE
                ? save(payment.with(Stage.CHALLENGED, attempt), "payment_intent.requires_action")
                : authorize(payment, attempt);
    }

    /** Stripe credits a debit to the pending balance when it submits it to the bank. */
    Payment pay(Payment payment, TestMethod method, @Nullable String email) {
        ApiError.check(
                payment.terms().offersMethods(),
                "This page takes only cards. iDEAL and debits need a CHECKOUT order in EUR.");
        var attempt = new Attempt(nextAttempt(payment), null, method, email, account.now(), false, null);
        Payment submitted = payment.with(method.isDelayed() ? Stage.PROCESSING : Stage.CAPTURED, attempt);
        return save(
                credit(submitted, payment.terms().amount()),
                "payment_intent." + submitted.intentStatus(),
                "checkout.session.completed");
    }

    private static int nextAttempt(Payment payment) {
        return payment.attempt() == null ? 1 : payment.attempt().number() + 1;
    }

    private Payment credit(Payment payment, long amount) {
        return payment.with(transaction(payment, "charge", payment.chargeId(), amount), null);
    }

    Payment decideDebit(Payment payment, boolean paid) {
        require(payment, Stage.PROCESSING);
        if (paid) {
            return save(
                    payment.with(Stage.CAPTURED),
                    "payment_intent.succeeded",
                    "checkout.session.async_payment_succeeded");
        }
        Attempt attempt = requireNonNull(payment.attempt());
        Books.Transaction credit = requireNonNull(payment.capture());
        return save(
                payment.with(Stage.DEBIT_FAILED, attempt.with(attempt.at(), true, null))
                        .with(credit, Balance.failure(credit, account.now())),
                "payment_intent.payment_failed",
                "checkout.session.async_payment_failed");
    }

    /** A dispute without appeal, for the whole amount even after a refund. */
    Payment returnDebit(Payment payment) {
        ApiError.check(
                payment.method() instanceof TestMethod method
                        && method.isDebit()
                        && payment.disputes().isEmpty(),
                "Only a debit can be returned, and only once.");
        return dispute(payment, null, DisputeStatus.LOST);
    }

    Payment authenticate(Payment payment, boolean passed) {
        Attempt attempt = requireNonNull(payment.attempt());
        return authorize(payment, attempt.with(account.now(), !passed, null));
    }

    private Payment authorize(Payment payment, Attempt attempt) {
        if (attempt.failed()) {
            return save(payment.with(Stage.WAITING, attempt), "payment_intent.payment_failed");
        }
        Payment held = payment.with(Stage.HELD, attempt);
        return save(
                attempt.card() == TestCard.REVIEWED ? openReview(held, false) : held,
                "payment_intent.amount_capturable_updated",
                "checkout.session.completed");
    }

    /** A review stops neither the hold nor its capture. */
    Payment openReview(Payment payment, boolean manual) {
        ApiError.check(
                (payment.stage() == Stage.HELD || payment.stage() == Stage.CAPTURED) && payment.openReview() == null,
                "Only a held or captured payment without an open review can be placed in review.");
        String id = "prv_" + Account.newToken() + "_" + payment.terms().token();
        return account.save(
                payment.with(new Payment.Review(id, account.now(), manual, null)), id, List.of("review.opened"));
    }

    Payment approveReview(Payment payment) {
        if (payment.openReview() == null) {
            throw ApiError.missing("an open review");
        }
        return closeReview(payment, "approved");
    }

    private Payment closeReview(Payment payment, String reason) {
        return payment.openReview() instanceof Payment.Review open
                ? account.save(
                        payment.with(new Payment.Review(open.id(), open.created(), open.manual(), reason)),
                        open.id(),
                        List.of("review.closed"))
                : payment;
    }

    /** Publishes no event, as if the hold or the processing debit had been made long ago. */
    Payment copy(Payment original, String orderId) {
        boolean debit = original.stage() == Stage.PROCESSING;
        require(original, debit ? Stage.PROCESSING : Stage.HELD);
        Payment.Terms terms = original.terms();
        UnaryOperator<Map<String, String>> renamed = metadata -> metadata.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        each -> each.getValue().equals(terms.reference()) ? orderId : each.getValue()));
        var copy = new Payment.Terms(
                account.token + Account.newToken(),
                terms.created(),
                terms.amount(),
                terms.currency(),
                terms.name(),
                terms.successUrl(),
                terms.cancelUrl(),
                orderId,
                renamed.apply(terms.metadata()),
                renamed.apply(terms.intentMetadata()),
                terms.description(),
                terms.anyMethod(),
                terms.locale());
        var payment = new Payment(copy, original.stage(), original.attempt(), null, List.of(), List.of(), null);
        return save(debit ? credit(payment, terms.amount()) : payment);
    }

    Payment expire(Payment payment) {
        if (!payment.payable()) {
            throw new ApiError(400, null, "The session is " + payment.stage().session + ", not open.");
        }
        return save(payment.with(Stage.PAGE_EXPIRED), "checkout.session.expired");
    }

    Payment cancel(Payment payment) {
        require(payment, Stage.HELD);
        return closeReview(save(payment.with(Stage.VOIDED), "payment_intent.canceled"), "canceled");
    }

    Payment capture(Payment payment, @Nullable Long part) {
        require(payment, Stage.HELD);
        long amount = part == null ? payment.terms().amount() : part;
        Amounts.check(amount, payment.terms().amount(), payment.terms().currency());
        Payment captured = save(credit(payment.with(Stage.CAPTURED), amount), "payment_intent.succeeded");
        return card(payment) == TestCard.DISPUTED ? dispute(captured, amount, DisputeStatus.NEEDS_RESPONSE) : captured;
    }

    Payment refund(Payment payment, @Nullable Long part, Map<String, String> metadata) {
        require(payment, Stage.CAPTURED);
        if (payment.disputes().stream().anyMatch(dispute -> dispute.status() != DisputeStatus.WON)) {
            throw new ApiError(400, "charge_disputed", "A disputed charge cannot be refunded.");
        }
        if (payment.method() == TestMethod.IDEAL_NO_REFUND) {
            throw new ApiError(400, "charge_not_refundable", "This payment cannot be refunded.");
        }
        if (payment.refundable() == 0) {
            throw new ApiError(400, "charge_already_refunded", "The charge is fully refunded.");
        }
        long amount = part == null ? payment.refundable() : part;
        Amounts.check(amount, payment.refundable(), payment.terms().currency());
        boolean slow = card(payment) == TestCard.SLOW_REFUND
                || payment.method() != null && account.settings().slowRefunds();
        long due =
                slow || card(payment) == TestCard.FAILING_REFUND ? account.now() + REFUND_DELAY_SECONDS : Payment.NEVER;
        String id = (payment.method() == null ? "re_" : "pyr_") + Account.newToken();
        var refund = new Refund(
                id,
                amount,
                slow ? RefundStatus.PENDING : RefundStatus.SUCCEEDED,
                due,
                metadata,
                transaction(payment, "refund", id, -amount),
                null);
        return closeReview(account.save(payment.with(refund), id, List.of("refund.created")), "refunded");
    }

    /** @param failure FAILED or CANCELED */
    Payment failLatestRefund(Payment payment, RefundStatus failure) {
        Refund refund = payment.refunds().reversed().stream()
                .filter(each -> !each.status().isFailure())
                .findFirst()
                .orElseThrow(() -> ApiError.missing("a refund that has not failed"));
        return settle(payment, refund, failure);
    }

    private Payment settle(Payment payment, Refund refund, RefundStatus status) {
        // "Balance transaction types": for other methods than cards, the funds return with the type of the refund
        // itself.
        String category = payment.method() == null ? "refund_failure" : "refund";
        Books.Transaction reversal =
                status.isFailure() ? transaction(payment, category, refund.id(), refund.amount()) : null;
        var settled = new Refund(
                refund.id(), refund.amount(), status, Payment.NEVER, refund.metadata(), refund.debit(), reversal);
        // Stripe documents no event type for a cancellation, so only the one for all updates is certain.
        String event = status == RefundStatus.FAILED ? "refund.failed" : "refund.updated";
        return account.save(payment.with(settled), refund.id(), List.of(event));
    }

    Payment dispute(Payment payment, @Nullable Long part, DisputeStatus status) {
        require(payment, Stage.CAPTURED);
        long amount = part == null ? payment.captured() : part;
        // Exchange rates can make a dispute larger than its charge.
        Amounts.check(amount, 2 * payment.captured(), payment.terms().currency());
        String id = "du_" + Account.newToken();
        var dispute =
                new Dispute(id, amount, status, account.now(), List.of(transaction(payment, "dispute", id, -amount)));
        return closeReview(
                account.save(
                        payment.with(dispute), id, List.of("charge.dispute.created", "charge.dispute.funds_withdrawn")),
                "disputed");
    }

    Payment closeOldestDispute(Payment payment, DisputeStatus verdict) {
        Dispute open = payment.disputes().stream()
                .filter(each -> each.status() == DisputeStatus.NEEDS_RESPONSE)
                .findFirst()
                .orElseThrow(() -> ApiError.missing("an open dispute"));
        var transactions = new ArrayList<>(open.transactions());
        var events = new ArrayList<>(List.of("charge.dispute.closed"));
        if (verdict == DisputeStatus.WON) {
            transactions.add(transaction(payment, "dispute_reversal", open.id(), open.amount()));
            events.add("charge.dispute.funds_reinstated");
        }
        return account.save(
                payment.with(new Dispute(open.id(), open.amount(), verdict, open.created(), transactions)),
                open.id(),
                events);
    }

    /** @param amount in the currency of the withdrawal; negative withdraws more */
    Payment adjustLatestDispute(Payment payment, @Nullable Long amount) {
        if (amount == null || amount == 0 || amount < -Amounts.MAXIMUM || amount > Amounts.MAXIMUM) {
            throw new ApiError(400, null, "An adjustment needs a positive or negative amount of at most 8 digits.");
        }
        if (payment.disputes().isEmpty()) {
            throw ApiError.missing("a dispute");
        }
        Dispute latest = payment.disputes().getLast();
        var transactions = new ArrayList<>(latest.transactions());
        transactions.add(Balance.adjustment(transactions.getFirst(), amount, account.now()));
        return account.save(
                payment.with(
                        new Dispute(latest.id(), latest.amount(), latest.status(), latest.created(), transactions)),
                latest.id(),
                List.of(amount < 0 ? "charge.dispute.funds_withdrawn" : "charge.dispute.funds_reinstated"));
    }

    void passTime(Payment payment) {
        if (payment.due() > account.now()) {
            return;
        }
        if (payment.payable()) {
            expire(payment);
        } else if (payment.stage() == Stage.PROCESSING) {
            decideDebit(payment, payment.method() == TestMethod.DEBIT);
        } else if (payment.stage() == Stage.HELD) {
            closeReview(save(payment.with(Stage.HOLD_EXPIRED), "payment_intent.canceled"), "canceled");
        }
        Payment current = payment;
        for (Refund refund : payment.refunds()) {
            if (refund.due() <= account.now()) {
                current = settle(
                        current,
                        refund,
                        refund.status() == RefundStatus.PENDING ? RefundStatus.SUCCEEDED : RefundStatus.FAILED);
            }
        }
    }

    private Payment save(Payment payment, String... eventTypes) {
        return account.save(payment, null, List.of(eventTypes));
    }

    private Books.Transaction transaction(Payment payment, String category, String source, long amount) {
        return account.balance.settle(category, source, payment.terms().currency(), amount, account.now());
    }

    private static @Nullable TestCard card(Payment payment) {
        return requireNonNull(payment.attempt()).card();
    }

    private static void require(Payment payment, Stage stage) {
        if (payment.stage() != stage) {
            throw new ApiError(
                    400,
                    "payment_intent_unexpected_state",
                    "The PaymentIntent's status is " + payment.stage().intent + ", not " + stage.intent + ".");
        }
    }
}
