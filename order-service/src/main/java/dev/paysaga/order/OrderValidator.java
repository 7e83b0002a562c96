package dev.paysaga.order;

import dev.paysaga.events.OrderRequested;
import dev.paysaga.order.domain.Terms;
import dev.paysaga.order.domain.request.OrderRequest;
import dev.paysaga.order.domain.request.Validation;
import java.util.List;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/** Validates orders from HTTP and Kafka with the settings of this deployment. */
@Component
public final class OrderValidator {

    private final boolean insecure;

    /** Reads the property that allows plain HTTP in notification-service, so that both accept the same URLs. */
    OrderValidator(Environment environment) {
        this.insecure = !Binder.get(environment)
                .bind("paysaga.webhooks.allow", Bindable.listOf(String.class))
                .orElseGet(List::of)
                .isEmpty();
    }

    public Validation<Terms> validate(OrderRequest request, String merchantId) {
        return request.validate(merchantId, insecure);
    }

    Validation<Terms> validate(OrderRequested event) {
        return validate(OrderRequest.of(event), event.getMerchantId());
    }
}
