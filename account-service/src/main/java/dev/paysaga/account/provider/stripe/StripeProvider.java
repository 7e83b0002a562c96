package dev.paysaga.account.provider.stripe;

import static java.util.Objects.requireNonNull;

import com.stripe.StripeClient;
import com.stripe.exception.IdempotencyException;
import com.stripe.exception.InvalidRequestException;
import com.stripe.exception.StripeException;
import com.stripe.model.HasId;
import com.stripe.model.Refund;
import com.stripe.model.StripeObject;
import com.stripe.model.checkout.Session;
import com.stripe.net.ApiResource;
import com.stripe.net.RequestOptions;
import com.stripe.param.PaymentIntentCaptureParams;
import com.stripe.param.RefundCreateParams;
import dev.paysaga.account.provider.CallbackEndpoints;
import dev.paysaga.account.provider.Hint;
import dev.paysaga.account.provider.InvalidCallback;
import dev.paysaga.account.provider.PaymentProvider;
import dev.paysaga.account.provider.ProviderFactory;
import dev.paysaga.account.provider.ProviderFailure;
import dev.paysaga.account.provider.domain.Outcome;
import dev.paysaga.account.provider.domain.ProviderCall;
import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.statements.Line;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One Stripe account. The library reports some malformed responses as unchecked exceptions, so those are caught as well. */
final class StripeProvider implements PaymentProvider {
    private final StripeClient stripe;
    private final ProviderFactory.Credentials credentials;

    private static final class UnsupportedAmount extends Exception {}

    StripeProvider(StripeClient stripe, ProviderFactory.Credentials credentials) {
        this.stripe = stripe;
        this.credentials = credentials;
    }

    @Override
    public Identity identify() throws ProviderFailure {
        return check(StripeKeyCheck.ALL);
    }

    @Override
    public Identity checkStoredKey() throws ProviderFailure {
        return check(StripeKeyCheck.PAYMENTS);
    }

    private Identity check(List<StripeKeyCheck.Probe> probes) throws ProviderFailure {
        try {
            return StripeKeyCheck.identify(stripe, StripeTransport.isLive(credentials.apiKey()), probes);
        } catch (StripeException | RuntimeException e) {
            throw StripeErrors.failure(e);
        }
    }

    @Override
    public Outcome send(ProviderCall call) {
        RequestOptions key =
                RequestOptions.builder().setIdempotencyKey(call.id().toString()).build();
        try {
            return switch (call) {
                case ProviderCall.Start start -> {
                    Session session =
                            new StripeCheckout(stripe, start, units(start.amount(), start.currency())).create(key);
                    yield accepted(
                            session,
                            new Outcome.NextAction(
                                    requireNonNull(session.getUrl()), Instant.ofEpochSecond(session.getExpiresAt())));
                }
                case ProviderCall.Capture capture ->
                    accepted(stripe.v1().paymentIntents().capture(capture.paymentRef(), capture(capture), key), null);
                case ProviderCall.Close close ->
                    accepted(stripe.v1().checkout().sessions().expire(close.pageRef(), key), null);
                case ProviderCall.VoidHold hold ->
                    accepted(stripe.v1().paymentIntents().cancel(hold.paymentRef(), key), null);
                case ProviderCall.Refund refund -> accepted(refund(refund, key), null);
            };
        } catch (UnsupportedAmount e) {
            // No earlier send can have left either, so this is as certain as a replayed refusal.
            return new Outcome.Refused(Outcome.Refused.AMOUNT_NOT_SUPPORTED, true, Outcome.Trace.NONE);
        } catch (StripeException | RuntimeException e) {
            return StripeErrors.outcome(call, e);
        }
    }

    @Override
    public Snapshot inquire(String pageRef) throws ProviderFailure {
        return inquire(pageRef, null);
    }

    @Override
    public Snapshot inquire(String pageRef, @Nullable Snapshot earlier) throws ProviderFailure {
        try {
            return StripeInquiry.read(stripe, pageRef, earlier);
        } catch (StripeException | RuntimeException e) {
            throw StripeErrors.failure(e);
        }
    }

    @Override
    public List<Hint> verify(Function<String, @Nullable String> header, byte[] body) throws InvalidCallback {
        return StripeEvents.verify(header.apply("Stripe-Signature"), body, credentials.webhookSecrets());
    }

    @Override
    public HintPage changes(Instant since, @Nullable String page) throws ProviderFailure {
        try {
            return StripeEvents.page(
                    stripe.rawRequest(ApiResource.RequestMethod.GET, StripeEvents.listPath(since, page), null)
                            .body());
        } catch (StripeException | RuntimeException e) {
            throw StripeErrors.failure(e);
        }
    }

    @Override
    public boolean listsPages() {
        return true;
    }

    @Override
    public OrderPages pages(Instant from, Instant until, @Nullable String next) throws ProviderFailure {
        try {
            return StripePages.list(stripe, from, until, next);
        } catch (StripeException | RuntimeException e) {
            throw StripeErrors.failure(e);
        }
    }

    @Override
    public long balance(String currency) throws ProviderFailure {
        try {
            return new StripeBalance(stripe, currency).total();
        } catch (StripeException | RuntimeException e) {
            throw StripeErrors.failure(e);
        }
    }

    @Override
    public LinePage transactions(String currency, ZonedDateTime since, @Nullable String page) throws ProviderFailure {
        try {
            return new StripeBalance(stripe, currency).transactions(since, page);
        } catch (StripeException | RuntimeException e) {
            throw StripeErrors.failure(e);
        }
    }

    @Override
    public Set<String> paymentOf(Line.Kind kind, String transactionId, @Nullable String reference)
            throws ProviderFailure {
        try {
            String source = reference != null
                    ? reference
                    : stripe.v1().balanceTransactions().retrieve(transactionId).getSource();
            if (source == null || source.startsWith("ch_") || source.startsWith("py_")) {
                return ids(source);
            }
            return ids(
                    kind == Line.Kind.DISPUTE || kind == Line.Kind.DISPUTE_REVERSAL
                            ? stripe.v1().disputes().retrieve(source).getPaymentIntent()
                            : stripe.v1().refunds().retrieve(source).getPaymentIntent());
        } catch (StripeException | RuntimeException e) {
            if (e instanceof InvalidRequestException invalid && "resource_missing".equals(invalid.getCode())) {
                return Set.of();
            }
            throw StripeErrors.failureOfObject(e);
        }
    }

    private static Set<String> ids(@Nullable String id) {
        return id == null ? Set.of() : Set.of(id);
    }

    @Override
    public CallbackEndpoints callbackEndpoints() {
        return new StripeEndpoints(stripe);
    }

    private static PaymentIntentCaptureParams capture(ProviderCall.Capture capture) throws UnsupportedAmount {
        return PaymentIntentCaptureParams.builder()
                .setAmountToCapture(units(capture.amount(), capture.currency()))
                .build();
    }

    private Refund refund(ProviderCall.Refund refund, RequestOptions key) throws StripeException, UnsupportedAmount {
        RefundCreateParams plain = refund(refund).build();
        if (refund.refundNo() == null) {
            return stripe.v1().refunds().create(plain, key);
        }
        try {
            return stripe.v1()
                    .refunds()
                    .create(
                            refund(refund)
                                    .putMetadata(StripeMetadata.REFUND_NO, refund.refundNo())
                                    .build(),
                            key);
        } catch (IdempotencyException e) {
            // Release 0.4.0 has sent this call without its number, and Stripe replays its outcome only for the same
            // parameters.
            return stripe.v1().refunds().create(plain, key);
        }
    }

    private static RefundCreateParams.Builder refund(ProviderCall.Refund refund) throws UnsupportedAmount {
        return RefundCreateParams.builder()
                .setPaymentIntent(refund.paymentRef())
                .setAmount(units(refund.amount(), refund.currency()))
                .putMetadata(StripeMetadata.CALL_ID, refund.id().toString());
    }

    private static long units(long amount, String currency) throws UnsupportedAmount {
        return StripeAmounts.toStripe(amount, currency).orElseThrow(UnsupportedAmount::new);
    }

    private static <T extends StripeObject & HasId> Outcome accepted(
            T result, Outcome.@Nullable NextAction nextAction) {
        var trace = new Outcome.Trace(
                result.getLastResponse().code(), result.getLastResponse().requestId(), null);
        return new Outcome.Accepted(requireNonNull(result.getId()), nextAction, trace);
    }
}
