package dev.paysaga.console.order;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.console.fixture.PageClient;
import dev.paysaga.console.fixture.PagesServer;
import dev.paysaga.console.page.Text;
import dev.paysaga.console.recording.OrderIndex;
import dev.paysaga.console.recording.SeenOrder;
import dev.paysaga.events.RefundRequested;
import dev.paysaga.testkit.TestTokens;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

/** The search field, with numbers as people type and paste them. */
class FindPageIT extends PagesServer {

    private static final UUID ORDER = UUID.fromString("018f0000-0000-7000-8000-0000c0ffee42");

    @Autowired
    private OrderIndex orders;

    private PageClient browser;

    @BeforeEach
    void start() throws Exception {
        browser = new PageClient(port);
        browser.signIn(TestTokens.operatorToken("ops"));
        jdbc.update("delete from orders_seen");
    }

    @AfterEach
    void close() {
        browser.close();
    }

    @ParameterizedTest
    @CsvSource({
        "3f2b8c1e-5d4a-4b6f-9a7e-0c1d2e3f4a5b, 3f2b8c1e-5d4a-4b6f-9a7e-0c1d2e3f4a5b",
        "2026-12-24-01-7, 2026-12-24-01-7",
        "INV-1001, INV-1001\u00a0",
        "Café, \u200bCafe\u0301",
        "'stored by 0.1.0 ', 'stored by 0.1.0 '",
        "A, 018F0000-0000-7000-8000-0000C0FFEE42\u00a0"
    })
    void a_full_number_opens_its_order(String number, String typed) throws Exception {
        place(number);

        assertThat(find(typed).uri().getPath()).isEqualTo("/orders/" + ORDER);
        assertThat(browser.get("/orders?q=" + Text.encoded(typed)).body()).contains("/orders/" + ORDER);
    }

    @ParameterizedTest
    @CsvSource({"INV-1001, inv-1001", "INV-1001, 1001", "1002, #1002", "'#1002', 1002", "A, C0FFEE42", "A, …c0ffee42"})
    void a_similar_number_is_listed_but_not_opened(String number, String typed) throws Exception {
        place(number);

        assertThat(find(typed).body()).contains("No exact match", "/orders/" + ORDER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"inv-2026-Ab7", "INV-2026-AB7", "2026-ab7", "#b7", "n-77", "77"})
    void the_search_and_the_filter_find_a_reference_or_number_in_any_case_and_by_its_end(String typed)
            throws Exception {
        orders.merge(List.of(new SeenOrder(ORDER, "acme", "N-77", "wallet", "EUR", 50L, "OrderPaid", Instant.now())
                .with(null, null, "INV-2026-Ab7", null)));

        assertThat(find(typed).body()).contains("/orders/" + ORDER);
        assertThat(browser.get("/orders?q=" + Text.encoded(typed)).body()).contains("/orders/" + ORDER);
    }

    @Test
    void the_filter_lists_endings_only_without_a_whole_match() throws Exception {
        place("INV-1001");
        orders.merge(List.of(
                new SeenOrder(new UUID(1, 1), "acme", "1001", "wallet", "EUR", 50L, "OrderPaid", Instant.now())));

        assertThat(browser.get("/orders?q=1001").body()).contains("1 order,").doesNotContain("/orders/" + ORDER);
    }

    @Test
    void a_shortened_id_opens_its_work_order_or_parked_event() throws Exception {
        UUID workOrder = open("counted 14 cups");
        UUID parked = park(new byte[1]);

        assertThat(find(Text.shortId(workOrder)).uri().getPath()).isEqualTo("/work-orders/console/" + workOrder);
        assertThat(find(Text.shortId(parked)).uri().getPath()).isEqualTo("/parked-events/console/" + parked);
    }

    @ParameterizedTest
    @ValueSource(strings = {"%", "100_", "#", "1002", "10\t01"})
    void other_text_finds_nothing(String typed) throws Exception {
        place("INV-1001");

        assertThat(find(typed).body()).contains("You searched for").doesNotContain("/orders/" + ORDER);
    }

    @Test
    void a_null_character_is_a_bad_request() throws Exception {
        assertThat(find("10\0").statusCode()).isEqualTo(400);
    }

    @Test
    void a_refund_number_opens_its_order() throws Exception {
        place("INV-1001");
        var refund = new RefundRequested(ORDER, "acme", "R-77", "EUR", 50L, null, List.of());
        orders.addRefunds(List.of(refund, refund));

        assertThat(find("R-77").uri().getPath()).isEqualTo("/orders/" + ORDER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"4bf92f3577b34da6a3ce929d0e0e4736", " 4BF92F3577B34DA6A3CE929D0E0E4736 "})
    void a_trace_id_opens_its_order(String typed) throws Exception {
        orders.merge(List.of(new SeenOrder(ORDER, "acme", "N-77", "wallet", "EUR", 50L, "OrderPaid", Instant.now())
                .with(UUID.fromString("4bf92f35-77b3-4da6-a3ce-929d0e0e4736"), null, null, null)));

        assertThat(find(typed).uri().getPath()).isEqualTo("/orders/" + ORDER);
        assertThat(browser.get("/orders?q=" + Text.encoded(typed)).body()).contains("/orders/" + ORDER);
    }

    private void place(String number) {
        orders.merge(List.of(new SeenOrder(ORDER, "acme", number, "wallet", "EUR", 50L, "OrderPaid", Instant.now())));
    }

    private HttpResponse<String> find(String typed) throws Exception {
        return browser.get("/find?q=" + Text.encoded(typed));
    }
}
