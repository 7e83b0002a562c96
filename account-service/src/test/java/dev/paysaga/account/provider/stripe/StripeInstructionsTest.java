package dev.paysaga.account.provider.stripe;

import static org.assertj.core.api.Assertions.assertThat;

import com.stripe.model.PaymentIntent;
import com.stripe.net.ApiResource;
import dev.paysaga.account.provider.domain.Snapshot.Instructions;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The fields are those of {@code next_action} in Stripe's API reference. */
class StripeInstructionsTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            requires_action, boleto_display_details,     hosted_voucher_url,      expires_at,    5000
            requires_action, konbini_display_details,    hosted_voucher_url,      expires_at,    5000
            requires_action, multibanco_display_details, hosted_voucher_url,      expires_at,    5000
            requires_action, oxxo_display_details,       hosted_voucher_url,      expires_after, 5000
            requires_action, verify_with_microdeposits,  hosted_verification_url, arrival_date,  865000
            requires_action, redirect_to_url,            url,                     unknown,
            requires_action, boleto_display_details,     pdf,                     expires_at,
            processing,      boleto_display_details,     hosted_voucher_url,      expires_at,
            """)
    void a_hosted_voucher_or_verification_is_passed_on_while_the_payer_has_to_act(
            String status, String type, String link, String time, @Nullable Long expiresAt) {
        PaymentIntent intent =
                ApiResource.GSON.fromJson("""
                {"status": "%s", "created": 1000, "next_action": {"type": "%s", "%s": {"%s": "https://pay.example/1", "%s": 5000}}}
                """.formatted(status, type, type, link, time), PaymentIntent.class);

        assertThat(StripeInstructions.read(intent))
                .isEqualTo(
                        expiresAt == null
                                ? null
                                : new Instructions("https://pay.example/1", Instant.ofEpochSecond(expiresAt)));
    }
}
