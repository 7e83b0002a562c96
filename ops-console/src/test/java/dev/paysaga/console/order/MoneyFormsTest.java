package dev.paysaga.console.order;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.console.client.Operator;
import dev.paysaga.console.client.Reply;
import dev.paysaga.console.client.WebhookDeliveryItem;
import dev.paysaga.console.order.domain.OrderAction;
import dev.paysaga.console.order.domain.Retries;
import dev.paysaga.console.page.Frame;
import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MoneyFormsTest {

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void only_a_token_with_the_money_scope_is_offered_a_refund(boolean mayMoveMoney) {
        UUID id = UUID.randomUUID();
        var paid = new OrderRows.Order(
                "acme",
                "K-1",
                "alice",
                "EUR",
                700,
                null,
                0,
                40,
                null,
                true,
                true,
                false,
                false,
                false,
                false,
                Instant.EPOCH,
                null,
                null,
                List.of(),
                List.of(),
                null,
                null,
                null,
                null,
                null,
                false,
                false);
        var rows = new OrderRows(
                List.of(paid),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                true);
        var statement = new OrderStatement(id, List.of(new Reply<>("order", 200, rows, null)), List.of(), List.of());
        var page = new OrderPages.OneContent(
                id,
                null,
                statement,
                null,
                List.of(),
                List.of(),
                new WebhookDeliveryItem.Page(List.of(), false),
                List.of(),
                Map.of(),
                new SagaPicture(List.of(), Set.of(), 0),
                List.of(),
                null,
                false,
                null,
                null,
                List.of(),
                List.of());
        var form = new OrderActionPages.Content(
                id,
                statement.item(),
                OrderAction.REFUND,
                "",
                new Retries(List.of(), null, "EUR"),
                "",
                Map.of(),
                "",
                null,
                null);

        assertThat(render("part/progress.jte", page, mayMoveMoney).contains("/refund"))
                .isEqualTo(mayMoveMoney);
        assertThat(render("orderAction.jte", form, mayMoveMoney).contains("order-action"))
                .isEqualTo(mayMoveMoney);
    }

    private static String render(String template, Object page, boolean mayMoveMoney) {
        var frame = new Frame(
                new Operator("ada", "t", true, mayMoveMoney, false, null),
                "",
                "",
                "",
                "/orders",
                "",
                false,
                path -> path);
        var html = new StringOutput();
        TemplateEngine.createPrecompiled(ContentType.Html).render(template, Map.of("frame", frame, "page", page), html);
        return html.toString();
    }
}
