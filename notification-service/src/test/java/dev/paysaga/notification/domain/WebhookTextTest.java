package dev.paysaga.notification.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class WebhookTextTest {

    @Test
    void a_work_order_about_a_key_leads_with_its_detail_and_names_no_order() {
        var text = new WebhookText(
                WebhookType.WORK_ORDER_OPENED,
                Map.of("kind", "API_KEY_EXPIRING", "orderId", "0", "detail", "Replace till."));

        assertThat(text.details()).startsWith("Replace till.").doesNotContain("Order id", "Detail:");
    }
}
