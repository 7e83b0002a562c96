package dev.paysaga.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.events.EventText;
import dev.paysaga.events.OrderPaid;
import dev.paysaga.events.PayerBalance;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TimelineTest {

    @Test
    void no_field_is_printed_without_a_value() {
        OrderPaid paid = OrderPaid.newBuilder()
                .setOrderId(UUID.randomUUID())
                .setMerchantId("acme")
                .setOutTradeNo("A-1")
                .setCurrency("EUR")
                .setAmount(2_500)
                .setPayerBalance(new PayerBalance(2_500L, 0L, 0L))
                .build();

        assertThat(EventText.fields(paid).split(", ", -1))
                .contains("amount 25.00 EUR")
                .allMatch(field -> field.matches("\\w+ .+"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "amount 12.50 EUR, ", "https://a.example/$1"})
    void a_long_text_is_wrapped_at_120_columns_and_loses_nothing(String part) {
        String wrapped = Timeline.wrap("head ", part.repeat(30));

        assertThat(wrapped).isEqualToIgnoringWhitespace("head" + part.repeat(30));
        assertThat(wrapped.lines()).allMatch(line -> line.length() <= 120 && line.matches("head( \\S.*)?| {5}\\S.*"));
    }
}
