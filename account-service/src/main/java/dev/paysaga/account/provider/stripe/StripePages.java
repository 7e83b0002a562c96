package dev.paysaga.account.provider.stripe;

import static dev.paysaga.account.provider.stripe.StripeInquiry.present;

import com.stripe.StripeClient;
import com.stripe.exception.StripeException;
import com.stripe.model.StripeCollection;
import com.stripe.model.checkout.Session;
import com.stripe.param.checkout.SessionListParams;
import dev.paysaga.account.provider.PaymentProvider.OrderPage;
import dev.paysaga.account.provider.PaymentProvider.OrderPages;
import dev.paysaga.account.provider.ProviderFailure;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Lists Checkout Sessions, which Stripe keeps longer than the 30 days of its events. */
final class StripePages {

    private StripePages() {}

    static OrderPages list(StripeClient stripe, Instant from, Instant until, @Nullable String after)
            throws StripeException, ProviderFailure {
        StripeCollection<Session> list = stripe.v1()
                .checkout()
                .sessions()
                .list(SessionListParams.builder()
                        .setCreated(SessionListParams.Created.builder()
                                .setGte(from.getEpochSecond())
                                .setLte(until.getEpochSecond())
                                .build())
                        .setLimit(100L)
                        .setStartingAfter(after)
                        .build());
        List<Session> sessions = present(list.getData(), "data");
        var pages = new ArrayList<OrderPage>();
        for (Session session : sessions) {
            Map<String, String> metadata = Objects.requireNonNullElse(session.getMetadata(), Map.of());
            if (StripeMetadata.id(metadata.get(StripeMetadata.ORDER_ID)) instanceof UUID order) {
                pages.add(new OrderPage(
                        present(session.getId(), "id"),
                        order,
                        metadata.getOrDefault(StripeMetadata.ORDER_NO, order.toString()),
                        StripeMetadata.id(metadata.get(StripeMetadata.ACCOUNT)),
                        metadata.get(StripeMetadata.REFERENCE)));
            }
        }
        return new OrderPages(
                pages,
                present(list.getHasMore(), "has_more") ? sessions.getLast().getId() : null);
    }
}
