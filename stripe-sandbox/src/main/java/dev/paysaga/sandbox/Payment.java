package dev.paysaga.sandbox;

import static java.util.Objects.requireNonNull;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A Checkout Session with its PaymentIntent, refunds and disputes. Times are epoch seconds on the account's clock.
 *
 * @param capture a debit has it from its submission
 * @param failure takes {@code capture} back
 */
record Payment(
        Terms terms,
        Stage stage,
        @Nullable Attempt attempt,
        Books.@Nullable Transaction capture,
        List<Refund> refunds,
        List<Dispute> disputes,
        Books.@Nullable Transaction failure) {
    static final long NEVER = Long.MAX_VALUE;
    static final long DAY = 86_400;

    /**
     * @param token the part that the ids of session, intent and charge share; begins with the account's token
     * @param anyMethod whether the page has no list of payment methods
     */
    record Terms(
            String token,
            long created,
            long amount,
            String currency,
            String name,
            String successUrl,
            @Nullable String cancelUrl,
            @Nullable String reference,
            Map<String, String> metadata,
            Map<String, String> intentMetadata,
            @Nullable String description,
            boolean anyMethod,
            @Nullable String locale) {
        boolean offersMethods() {
            return anyMethod && currency.equals("EUR");
        }
    }

    enum Stage {
        WAITING("open", "requires_payment_method", Books.Status.OPEN),
        CHALLENGED("open", "requires_action", Books.Status.OPEN),
        PAGE_EXPIRED("expired", "canceled", Books.Status.CLOSED),
        HELD("complete", "requires_capture", Books.Status.HELD),
        VOIDED("complete", "canceled", Books.Status.CLOSED),
        HOLD_EXPIRED("complete", "canceled", Books.Status.CLOSED),
        PROCESSING("complete", "processing", Books.Status.PROCESSING),
        DEBIT_FAILED("complete", "requires_payment_method", Books.Status.CLOSED),
        CAPTURED("complete", "succeeded", Books.Status.CAPTURED);

        final String session;
        final String intent;
        final Books.Status status;

        Stage(String session, String intent, Books.Status status) {
            this.session = session;
            this.intent = intent;
            this.status = status;
        }
    }

    /** The payer's latest attempt, with either a card or a method. The first one creates the PaymentIntent. */
    record Attempt(
            int number,
            @Nullable TestCard card,
            @Nullable TestMethod method,
            @Nullable String email,
            long at,
            boolean failed,
            @Nullable Review review) {
        Attempt with(long at, boolean failed, @Nullable Review review) {
            return new Attempt(number, card, method, email, at, failed, review);
        }
    }

    /** @param closedReason null while it is open */
    record Review(
            String id,
            long created,
            boolean manual,
            @Nullable String closedReason) {}

    enum RefundStatus {
        PENDING,
        SUCCEEDED,
        FAILED,
        CANCELED;

        /** A cancellation is a type of failure (docs.stripe.com/refunds#cancel-refund). */
        boolean isFailure() {
            return this == FAILED || this == CANCELED;
        }
    }

    /** @param due when it moves to its next status */
    record Refund(
            String id,
            long amount,
            RefundStatus status,
            long due,
            Map<String, String> metadata,
            Books.Transaction debit,
            Books.@Nullable Transaction reversal) {}

    enum DisputeStatus {
        NEEDS_RESPONSE,
        WON,
        LOST
    }

    record Dispute(String id, long amount, DisputeStatus status, long created, List<Books.Transaction> transactions) {}

    boolean awaitsVoucher() {
        return stage == Stage.PROCESSING && method() == TestMethod.VOUCHER;
    }

    String intentStatus() {
        return awaitsVoucher() ? "requires_action" : stage.intent;
    }

    String sessionId() {
        return "cs_test_" + terms.token();
    }

    /** Stripe documents its placeholder only for this URL. */
    String successUrl() {
        return terms.successUrl().replace("{CHECKOUT_SESSION_ID}", sessionId());
    }

    String intentId() {
        return "pi_" + terms.token();
    }

    String chargeId() {
        return (method() == null ? "ch_" : "py_")
                + terms.token()
                + requireNonNull(attempt).number();
    }

    /** Null for a card. */
    @Nullable
    TestMethod method() {
        return attempt == null ? null : attempt.method();
    }

    @Nullable
    Review review() {
        return attempt == null ? null : attempt.review();
    }

    @Nullable
    Review openReview() {
        return review() instanceof Review review && review.closedReason() == null ? review : null;
    }

    boolean payable() {
        return stage.status == Books.Status.OPEN;
    }

    long expiresAt() {
        return terms.created() + DAY;
    }

    long captureBefore() {
        return requireNonNull(attempt).at() + 7 * DAY;
    }

    long captured() {
        return capture == null || stage != Stage.CAPTURED ? 0 : capture.presentedAmount();
    }

    long refunded(RefundStatus status) {
        return refunds.stream()
                .filter(refund -> refund.status() == status)
                .mapToLong(Refund::amount)
                .sum();
    }

    long refundable() {
        return captured() - refunded(RefundStatus.PENDING) - refunded(RefundStatus.SUCCEEDED);
    }

    /** When it next changes by itself. */
    long due() {
        return switch (stage.status) {
            case OPEN -> expiresAt();
            case HELD -> captureBefore();
            case PROCESSING -> requireNonNull(attempt).at() + 5 * DAY;
            case CAPTURED, CLOSED ->
                refunds.stream().mapToLong(Refund::due).min().orElse(NEVER);
        };
    }

    Stream<Books.Transaction> transactions() {
        return Stream.of(
                        Stream.ofNullable(capture),
                        Stream.ofNullable(failure),
                        refunds.stream()
                                .flatMap(refund ->
                                        Stream.concat(Stream.of(refund.debit()), Stream.ofNullable(refund.reversal()))),
                        disputes.stream().flatMap(dispute -> dispute.transactions().stream()))
                .flatMap(part -> part);
    }

    Books.Entry entry() {
        long withdrawn = -disputes.stream()
                .flatMap(dispute -> dispute.transactions().stream())
                .mapToLong(Books.Transaction::presentedAmount)
                .sum();
        return new Books.Entry(
                sessionId(),
                terms.reference(),
                stage.status,
                terms.currency(),
                terms.amount(),
                captured(),
                refunds.size(),
                refunded(RefundStatus.SUCCEEDED),
                refunded(RefundStatus.PENDING),
                withdrawn);
    }

    Stream<Books.Refund> refundEntries() {
        return refunds.stream()
                .map(refund -> new Books.Refund(
                        sessionId(),
                        refund.id(),
                        refund.amount(),
                        refund.status().isFailure(),
                        refund.metadata()));
    }

    Payment with(Stage next) {
        return with(next, attempt);
    }

    Payment with(Stage next, @Nullable Attempt latest) {
        return new Payment(terms, next, latest, capture, refunds, disputes, failure);
    }

    Payment with(Books.@Nullable Transaction credit, Books.@Nullable Transaction takenBack) {
        return new Payment(terms, stage, attempt, credit, refunds, disputes, takenBack);
    }

    Payment with(Review review) {
        Attempt last = requireNonNull(attempt);
        return with(stage, last.with(last.at(), last.failed(), review));
    }

    Payment with(Refund refund) {
        return new Payment(terms, stage, attempt, capture, put(refunds, refund, Refund::id), disputes, failure);
    }

    Payment with(Dispute dispute) {
        return new Payment(terms, stage, attempt, capture, refunds, put(disputes, dispute, Dispute::id), failure);
    }

    private static <T> List<T> put(List<T> items, T item, Function<T, String> id) {
        var byId = new LinkedHashMap<String, T>();
        items.forEach(each -> byId.put(id.apply(each), each));
        byId.put(id.apply(item), item);
        return List.copyOf(byId.values());
    }
}
