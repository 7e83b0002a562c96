package dev.paysaga.order.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.events.OrderLine;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TermsTest {

    @ParameterizedTest
    @CsvSource({
        "https://shop.example/hook#old, true",
        "http://shop.example/hook, true",
        "https://shop.example/other, false"
    })
    void a_retry_may_correct_only_a_notify_url_that_is_refused_today(String stored, boolean same) {
        assertThat(terms(stored).sameAs(terms("https://shop.example/hook"))).isEqualTo(same);
    }

    private static Terms terms(String notifyUrl) {
        return new Terms("m", "N", "w", "EUR", 600, List.of(new OrderLine("tea", 2L, 300L)), notifyUrl);
    }
}
