package dev.paysaga.account.provider.stripe;

import com.stripe.model.Charge;
import com.stripe.model.checkout.Session;
import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.saga.StorableText;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads how a payer paid. These values are only shown, so a missing or unusable one never fails an inquiry. */
final class StripePayers {
    private static final int LONGEST = 320;

    private StripePayers() {}

    /** A voucher has no charge until it is paid. Each method has its details under its own name, with similar fields. */
    static Snapshot.Payer read(Session session, @Nullable Charge charge) {
        var details = Optional.ofNullable(charge).map(Charge::getPaymentMethodDetails);
        JsonNode all = JsonMapper.shared()
                .readTree(details.map(Charge.PaymentMethodDetails::toJson).orElse("{}"));
        JsonNode own = all.path(all.path("type").asString(""));
        Optional<String> email = Optional.ofNullable(session.getCustomerDetails())
                .map(Session.CustomerDetails::getEmail)
                .or(() -> Optional.ofNullable(charge)
                        .map(Charge::getBillingDetails)
                        .map(billing -> billing.getEmail()));
        return new Snapshot.Payer(
                field(all, "type"),
                field(own, "brand", "bank", "bank_name"),
                field(own, "last4", "iban_last4"),
                usable(email.stream()));
    }

    private static @Nullable String field(JsonNode object, String... names) {
        return usable(
                Stream.of(names).map(object::path).filter(JsonNode::isString).map(JsonNode::stringValue));
    }

    private static @Nullable String usable(Stream<String> values) {
        return values.filter(value -> !value.isBlank() && value.length() <= LONGEST)
                .map(StorableText::of)
                .findFirst()
                .orElse(null);
    }
}
