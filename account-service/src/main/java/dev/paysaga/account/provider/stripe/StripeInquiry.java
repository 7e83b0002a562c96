package dev.paysaga.account.provider.stripe;

import com.stripe.StripeClient;
import com.stripe.exception.PermissionException;
import com.stripe.exception.StripeException;
import com.stripe.model.Charge;
import com.stripe.model.Dispute;
import com.stripe.model.HasId;
import com.stripe.model.PaymentIntent;
import com.stripe.model.Refund;
import com.stripe.model.Review;
import com.stripe.model.StripeCollection;
import com.stripe.model.StripeError;
import com.stripe.model.checkout.Session;
import com.stripe.param.DisputeListParams;
import com.stripe.param.PaymentIntentRetrieveParams;
import com.stripe.param.RefundListParams;
import com.stripe.param.checkout.SessionRetrieveParams;
import dev.paysaga.account.provider.ProviderFailure;
import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.account.provider.domain.Snapshot.RefundStatus;
import dev.paysaga.account.provider.domain.Snapshot.ReviewStatus;
import dev.paysaga.account.provider.domain.Snapshot.Status;
import dev.paysaga.saga.StorableText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Reads one snapshot: one request up to the capture, and usually two afterwards. It reads by id, because Stripe's search lags. */
final class StripeInquiry {
    private static final long PAGE_SIZE = 100;
    private static final int MOST_PAGES = 20;

    /** For a charge without {@code capture_before}, which only cards have. Holds usually last seven days or more. */
    private static final Duration ASSUMED_HOLD = Duration.ofDays(4);

    private static final Duration LONGEST_ATTEMPT = Duration.ofHours(1);
    private static final Set<Status> PAGE_ENDED = Set.of(Status.PROCESSING, Status.HELD, Status.CAPTURED);
    private static final Set<String> EXPIRY_REASONS = Set.of("automatic", "expired");
    private static final Set<String> APPROVALS = Set.of("approved", "acknowledged");
    private static final Set<String> DECIDED = Set.of("won", "lost", "prevented", "warning_closed");

    private final StripeClient stripe;
    private final Session session;
    private final String currency;
    private final @Nullable Snapshot earlier;

    private interface Pages<T extends HasId> {
        StripeCollection<T> after(@Nullable String id) throws StripeException;
    }

    private StripeInquiry(StripeClient stripe, Session session, @Nullable Snapshot earlier) throws ProviderFailure {
        this.earlier = earlier;
        this.stripe = stripe;
        this.session = session;
        this.currency = present(session.getCurrency(), "currency").toUpperCase(Locale.ROOT);
    }

    static Snapshot read(StripeClient stripe, String sessionId, @Nullable Snapshot earlier)
            throws StripeException, ProviderFailure {
        Session session = earlier != null
                        && PAGE_ENDED.contains(earlier.status())
                        && earlier.references().page().equals(sessionId)
                        && earlier.references().payment() instanceof String intentId
                ? ended(stripe, earlier, intentId)
                : session(stripe, sessionId);
        return new StripeInquiry(stripe, session, earlier).snapshot();
    }

    /** Once the page has ended, only its PaymentIntent changes. That is another endpoint, with a rate limit of its own. */
    private static Session ended(StripeClient stripe, Snapshot earlier, String intentId)
            throws StripeException, ProviderFailure {
        var expanded = PaymentIntentRetrieveParams.builder()
                .addExpand("latest_charge.refunds")
                .build();
        PaymentIntent intent = stripe.v1().paymentIntents().retrieve(intentId, expanded);
        if (!intentId.equals(intent.getId())) {
            throw notUnderstood("another payment id");
        }
        var session = new Session();
        session.setId(earlier.references().page());
        session.setStatus("complete");
        session.setCurrency(earlier.currency());
        session.setAmountTotal(
                StripeAmounts.toStripe(earlier.total(), earlier.currency()).orElseThrow());
        session.setPaymentIntentObject(intent);
        // Dashboard users can edit the metadata of a PaymentIntent.
        session.setMetadata(
                earlier.status() == Status.PROCESSING
                        ? Map.of(StripeMetadata.METHOD, StripeMetadata.ANY_METHOD)
                        : intent.getMetadata());
        return session;
    }

    private static Session session(StripeClient stripe, String sessionId) throws StripeException, ProviderFailure {
        SessionRetrieveParams expanded = SessionRetrieveParams.builder()
                .addExpand("payment_intent.latest_charge.refunds")
                .build();
        Session session = stripe.v1().checkout().sessions().retrieve(sessionId, expanded);
        if (!sessionId.equals(session.getId())) {
            throw notUnderstood("another session id");
        }
        return session;
    }

    private Snapshot snapshot() throws StripeException, ProviderFailure {
        long total = amount(session.getAmountTotal(), currency);
        Status unpaid = switch (StripeErrors.code(session.getStatus())) {
            case "open" -> Status.OPEN;
            case "complete", "expired" -> Status.CLOSED;
            default -> throw unknownStatus("session", session.getStatus());
        };
        boolean complete = session.getStatus().equals("complete");
        if (session.getPaymentIntent() == null && !complete) {
            return Snapshot.unpaid(unpaid, currency, total, Snapshot.References.ofPage(session.getId()));
        }
        PaymentIntent intent = present(session.getPaymentIntentObject(), "payment_intent");
        Charge charge = intent.getLatestChargeObject();
        var references = new Snapshot.References(
                session.getId(),
                present(intent.getId(), "payment_intent.id"),
                intent.getLatestCharge(),
                charge == null ? null : charge.getBalanceTransaction(),
                charge == null ? null : charge.getFailureBalanceTransaction());
        Status status = status(intent, unpaid);
        Snapshot.Review review = review(intent);
        Snapshot.Payer payer = complete || PAGE_ENDED.contains(status) ? StripePayers.read(session, charge) : null;
        Snapshot shown = switch (status) {
            case CAPTURED -> captured(intent, total, references);
            case HELD -> withFailure(held(intent, total, references), intent);
            case PROCESSING ->
                withFailure(Snapshot.unpaid(status, currency, total, references), intent)
                        .withInstructions(StripeInstructions.read(intent));
            case OPEN, CLOSED -> withFailure(Snapshot.unpaid(status, currency, total, references), intent);
        };
        return shown.withReview(review).withPayer(payer);
    }

    private Snapshot captured(PaymentIntent intent, long total, Snapshot.References references)
            throws StripeException, ProviderFailure {
        long captured = amount(intent.getAmountReceived(), intent.getCurrency());
        Charge charge = present(intent.getLatestChargeObject(), "latest_charge");
        List<Snapshot.Refund> refunds = refunds(intent, charge);
        // A later inquiry may follow a dispute's callback, and the flag may lag behind that.
        boolean later =
                earlier != null && (earlier.status() == Status.CAPTURED || earlier.status() == Status.PROCESSING);
        boolean undisputed = !later && Boolean.FALSE.equals(charge.getDisputed());
        return Snapshot.captured(currency, total, references, captured)
                .withRefunds(refunds)
                .withDisputes(undisputed ? List.of() : disputes(intent, refunds));
    }

    private Snapshot held(PaymentIntent intent, long total, Snapshot.References references) throws ProviderFailure {
        if (amount(intent.getAmountCapturable(), intent.getCurrency()) != total) {
            throw notUnderstood("a hold that differs from the total");
        }
        Charge charge = present(intent.getLatestChargeObject(), "latest_charge");
        return Snapshot.held(currency, total, references, captureBefore(charge));
    }

    private Snapshot withFailure(Snapshot uncaptured, PaymentIntent intent) {
        boolean expired = session.getStatus().equals("complete")
                && EXPIRY_REASONS.contains(String.valueOf(intent.getCancellationReason()));
        return uncaptured.withExpired(expired).withDeclineCode(declineCode(intent.getLastPaymentError()));
    }

    /** Stripe does not document whether a payment still names its review once that is closed. */
    private Snapshot.@Nullable Review review(PaymentIntent intent) throws StripeException, ProviderFailure {
        String id = intent.getReview();
        if (id == null) {
            return null;
        }
        try {
            Review review = stripe.v1().reviews().retrieve(id);
            if (!present(review.getOpen(), "review.open")) {
                String reason = StripeErrors.code(review.getClosedReason());
                return new Snapshot.Review(
                        id, APPROVALS.contains(reason) ? ReviewStatus.APPROVED : ReviewStatus.REJECTED, reason);
            }
        } catch (PermissionException e) {
            // Keys of earlier releases lack this permission, and must keep working. The review then counts as open.
        }
        return new Snapshot.Review(id, ReviewStatus.OPEN, null);
    }

    private Status status(PaymentIntent intent, Status unpaid) throws ProviderFailure {
        // While its page is open, a failed attempt can be followed by another.
        boolean canWait = unpaid == Status.CLOSED
                && session.getMetadata() != null
                && StripeMetadata.ANY_METHOD.equals(session.getMetadata().get(StripeMetadata.METHOD));
        return switch (StripeErrors.code(intent.getStatus())) {
            case "requires_capture" -> Status.HELD;
            case "succeeded" -> Status.CAPTURED;
            case "canceled", "requires_payment_method" -> unpaid;
            case "requires_confirmation", "requires_action" -> {
                if (canWait && session.getStatus().equals("complete")) {
                    yield Status.PROCESSING; // a voucher, a bank transfer or a verification
                }
                yield isAbandoned() ? unpaid : Status.OPEN; // an attempt in progress may outlive its page
            }
            case "processing" -> canWait ? Status.PROCESSING : Status.OPEN;
            default -> throw unknownStatus("payment", intent.getStatus());
        };
    }

    /** Such an attempt cannot be canceled, so it must not keep its order open. If it still succeeds, it is voided or refunded. */
    private boolean isAbandoned() {
        return session.getExpiresAt() != null
                && Instant.ofEpochSecond(session.getExpiresAt())
                        .plus(LONGEST_ATTEMPT)
                        .isBefore(Instant.now());
    }

    private static Instant captureBefore(Charge charge) throws ProviderFailure {
        Instant assumed = Instant.ofEpochSecond(present(charge.getCreated(), "latest_charge.created"))
                .plus(ASSUMED_HOLD);
        return Optional.ofNullable(charge.getPaymentMethodDetails())
                .map(Charge.PaymentMethodDetails::getCard)
                .map(Charge.PaymentMethodDetails.Card::getCaptureBefore)
                .map(Instant::ofEpochSecond)
                .orElse(assumed);
    }

    private static @Nullable String declineCode(@Nullable StripeError error) {
        return error == null
                ? null
                : StripeErrors.code(error.getDeclineCode() != null ? error.getDeclineCode() : error.getCode());
    }

    private List<Snapshot.Refund> refunds(PaymentIntent intent, Charge charge) throws StripeException, ProviderFailure {
        Pages<Refund> pages = after -> after == null
                        && charge.getRefunds() != null
                        && Boolean.FALSE.equals(charge.getRefunds().getHasMore())
                ? charge.getRefunds()
                : stripe.v1()
                        .refunds()
                        .list(RefundListParams.builder()
                                .setPaymentIntent(intent.getId())
                                .setLimit(PAGE_SIZE)
                                .setStartingAfter(after)
                                .build());
        var refunds = new ArrayList<Snapshot.Refund>();
        for (Refund refund : oldestFirst(pages)) {
            RefundStatus status = switch (StripeErrors.code(refund.getStatus())) {
                case "pending", "requires_action" ->
                    hadSucceeded(refund) ? RefundStatus.SUCCEEDED : RefundStatus.PENDING;
                case "succeeded" -> RefundStatus.SUCCEEDED;
                case "failed", "canceled" -> RefundStatus.FAILED;
                default -> throw unknownStatus("refund", refund.getStatus());
            };
            Map<String, String> metadata = Objects.requireNonNullElse(refund.getMetadata(), Map.of());
            UUID callId = StripeMetadata.id(metadata.get(StripeMetadata.CALL_ID));
            if (callId == null && isReleasedRest(refund, intent)) {
                continue;
            }
            refunds.add(new Snapshot.Refund(
                    refund.getId(),
                    callId,
                    amount(refund.getAmount(), refund.getCurrency()),
                    status,
                    term(refund.getFailureReason()),
                    refund.getBalanceTransaction(),
                    refund.getFailureBalanceTransaction(),
                    term(refund.getPendingReason()),
                    metadata.get(StripeMetadata.REFUND_NO) instanceof String number ? StorableText.of(number) : null));
        }
        return refunds;
    }

    /** If the payer's bank returns a refund, Stripe asks the payer for other details. It keeps the money until that fails. */
    private boolean hadSucceeded(Refund refund) {
        return earlier != null
                && earlier.refunds().stream()
                        .anyMatch(old -> old.id().equals(refund.getId()) && old.status() == RefundStatus.SUCCEEDED);
    }

    private static @Nullable String term(@Nullable String reason) {
        return reason == null ? null : StripeErrors.code(reason);
    }

    /** Another tool can capture with an API version before basil, which lists the uncaptured rest as a refund. */
    private boolean isReleasedRest(Refund refund, PaymentIntent intent) throws StripeException, ProviderFailure {
        return present(refund.getAmount(), "amount") == session.getAmountTotal() - intent.getAmountReceived()
                && refund.getBalanceTransaction() != null
                && "partial_capture_reversal"
                        .equals(stripe.v1()
                                .balanceTransactions()
                                .retrieve(refund.getBalanceTransaction())
                                .getReportingCategory());
    }

    private List<Snapshot.Dispute> disputes(PaymentIntent intent, List<Snapshot.Refund> refunds)
            throws StripeException, ProviderFailure {
        long unrefunded = amount(intent.getAmountReceived(), intent.getCurrency())
                - refunds.stream()
                        .filter(refund -> refund.status() == RefundStatus.SUCCEEDED)
                        .mapToLong(Snapshot.Refund::amount)
                        .sum();
        Pages<Dispute> pages = after -> stripe.v1()
                .disputes()
                .list(DisputeListParams.builder()
                        .setPaymentIntent(intent.getId())
                        .setLimit(PAGE_SIZE)
                        .setStartingAfter(after)
                        .build());
        var disputes = new ArrayList<Snapshot.Dispute>();
        for (Dispute dispute : oldestFirst(pages)) {
            long amount = amount(dispute.getAmount(), dispute.getCurrency());
            String status = StripeErrors.code(dispute.getStatus());
            // 0 means that the bank accepts no evidence.
            Instant dueBy = Optional.ofNullable(dispute.getEvidenceDetails())
                    .map(Dispute.EvidenceDetails::getDueBy)
                    .filter(at -> at > 0)
                    .map(Instant::ofEpochSecond)
                    .orElse(null);
            disputes.add(new Snapshot.Dispute(
                    dispute.getId(),
                    amount,
                    status,
                    !DECIDED.contains(status),
                    dueBy,
                    transactions(dispute, amount, unrefunded, intent)));
        }
        return disputes;
    }

    /** If a payment's money stays at PayPal, no balance transaction shows what a dispute takes. A stand-in with the dispute's id shows it. */
    private List<Snapshot.BalanceTransaction> transactions(
            Dispute dispute, long amount, long unrefunded, PaymentIntent intent)
            throws StripeException, ProviderFailure {
        Snapshot.BalanceTransaction posted = postedStandIn(dispute);
        if (posted != null) {
            var reinstated = new Snapshot.BalanceTransaction(posted.id() + "/won", -posted.amount());
            return "won".equals(dispute.getStatus()) ? List.of(posted, reinstated) : List.of(posted);
        }
        List<Snapshot.BalanceTransaction> stated =
                new StripeDisputeAmounts(dispute, amount, currency, earlier).transactions();
        long taken = Math.min(amount, unrefunded);
        return stated.isEmpty() && "lost".equals(dispute.getStatus()) && taken > 0 && bypassesBalance(intent)
                ? List.of(new Snapshot.BalanceTransaction(dispute.getId(), -taken))
                : stated;
    }

    /** The stand-in that an earlier snapshot has for this dispute. It stays as it is, because the ledger has posted it. */
    private Snapshot.@Nullable BalanceTransaction postedStandIn(Dispute dispute) {
        List<Snapshot.Dispute> known = earlier == null ? List.of() : earlier.disputes();
        return known.stream()
                .flatMap(old -> old.transactions().stream())
                .filter(transaction -> transaction.id().equals(dispute.getId()))
                .findAny()
                .orElse(null);
    }

    private boolean bypassesBalance(PaymentIntent intent) throws StripeException, ProviderFailure {
        return present(intent.getLatestChargeObject(), "latest_charge").getBalanceTransaction() instanceof String id
                && present(stripe.v1().balanceTransactions().retrieve(id).getAmount(), "amount") == 0;
    }

    private static <T extends HasId> List<T> oldestFirst(Pages<T> pages) throws StripeException, ProviderFailure {
        var items = new LinkedHashMap<String, T>();
        for (int count = 0; count < MOST_PAGES; count++) {
            StripeCollection<T> page =
                    pages.after(items.isEmpty() ? null : items.lastEntry().getKey());
            for (T item : present(page.getData(), "data")) {
                items.put(present(item.getId(), "id"), item);
            }
            if (!present(page.getHasMore(), "has_more")) {
                return List.copyOf(items.values()).reversed();
            }
        }
        throw notUnderstood("a list of more than " + MOST_PAGES + " pages");
    }

    private long amount(@Nullable Long units, @Nullable String unitsCurrency) throws ProviderFailure {
        if (!currency.equalsIgnoreCase(unitsCurrency)) {
            throw notUnderstood("more than one currency");
        }
        return StripeAmounts.fromStripe(present(units, "amount"), currency).stream()
                .filter(amount -> amount > 0)
                .findAny()
                .orElseThrow(() -> notUnderstood("the impossible amount " + units + " " + StripeErrors.code(currency)));
    }

    static <T> T present(@Nullable T value, String field) throws ProviderFailure {
        if (value == null) {
            throw notUnderstood("no " + field);
        }
        return value;
    }

    private static ProviderFailure unknownStatus(String object, @Nullable String status) {
        return notUnderstood("the unknown " + object + " status " + StripeErrors.code(status));
    }

    static ProviderFailure notUnderstood(String what) {
        return new ProviderFailure(ProviderFailure.Kind.NOT_UNDERSTOOD, "Stripe's response has " + what);
    }
}
