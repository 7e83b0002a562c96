package dev.paysaga.account.provider.stripe;

import com.stripe.model.PaymentIntent;
import dev.paysaga.account.provider.domain.Snapshot.Instructions;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Reads the {@code next_action} of the methods whose payer has to act after the page is completed. */
final class StripeInstructions {

    /** Stripe gives a payer ten days to verify a bank account, and does not state that time. */
    private static final Duration VERIFICATION = Duration.ofDays(10);

    private StripeInstructions() {}

    /** Null if the payer has nothing to do, or Stripe hosts no page for it. */
    static @Nullable Instructions read(PaymentIntent intent) {
        PaymentIntent.NextAction next = intent.getNextAction();
        if (next == null || !"requires_action".equals(intent.getStatus())) {
            return null;
        }
        if (next.getBoletoDisplayDetails() instanceof PaymentIntent.NextAction.BoletoDisplayDetails voucher) {
            return of(voucher.getHostedVoucherUrl(), voucher.getExpiresAt());
        }
        if (next.getKonbiniDisplayDetails() instanceof PaymentIntent.NextAction.KonbiniDisplayDetails voucher) {
            return of(voucher.getHostedVoucherUrl(), voucher.getExpiresAt());
        }
        if (next.getMultibancoDisplayDetails() instanceof PaymentIntent.NextAction.MultibancoDisplayDetails voucher) {
            return of(voucher.getHostedVoucherUrl(), voucher.getExpiresAt());
        }
        if (next.getOxxoDisplayDetails() instanceof PaymentIntent.NextAction.OxxoDisplayDetails voucher) {
            return of(voucher.getHostedVoucherUrl(), voucher.getExpiresAfter());
        }
        if (next.getVerifyWithMicrodeposits() instanceof PaymentIntent.NextAction.VerifyWithMicrodeposits verification
                && intent.getCreated() instanceof Long created) {
            return of(verification.getHostedVerificationUrl(), created + VERIFICATION.toSeconds());
        }
        return null;
    }

    private static @Nullable Instructions of(@Nullable String url, @Nullable Long expiresAt) {
        return url == null || expiresAt == null ? null : new Instructions(url, Instant.ofEpochSecond(expiresAt));
    }
}
