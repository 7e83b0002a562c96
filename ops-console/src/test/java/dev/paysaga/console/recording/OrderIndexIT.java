package dev.paysaga.console.recording;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.console.fixture.PageClient;
import dev.paysaga.console.fixture.PagesServer;
import dev.paysaga.console.recording.OrderIndex.Filter;
import dev.paysaga.events.OrderCanceled;
import dev.paysaga.events.OrderDisputed;
import dev.paysaga.events.OrderPaid;
import dev.paysaga.events.OrderRefunded;
import dev.paysaga.events.OrderReviewed;
import dev.paysaga.saga.EventIds;
import dev.paysaga.testkit.TestTokens;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.support.TransactionTemplate;

/** What the list makes of an order's events. Of its 10.00 EUR, 7.00 EUR are captured. */
class OrderIndexIT extends PagesServer {

    private static final Pattern STATE = Pattern.compile("<span class=\"state \\w+\">([^<]+)");

    private final Instant placed = Instant.now().minus(Duration.ofDays(40));
    private final UUID id = EventIds.next(placed.toEpochMilli());

    @Autowired
    private OrderIndex index;

    @BeforeEach
    void pay() {
        jdbc.update("delete from orders_seen");
        index.merge(List.of(new SeenOrder(id, "acme", "N-1", "", "EUR", 1000L, "OrderPlaced", placed)));
        record("1:paid");
    }

    /** The number before an event is its time. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2:refunded-150                       | Partially refunded | false
            3:refunded-700 2:refunded-150        | Refunded           | false
            2:OPEN                               | At risk            | true
            2:OPEN 3:APPROVED 2:OPEN             | Paid               | false
            2:OPEN 3:disputed 4:REJECTED         | Disputed           | true
            2:disputed 3:won                     | Paid               | false
            2:disputed 3:lost                    | Disputed           | true
            2:REJECTED 3:refunded-700            | At risk Refunded   | true
            """)
    void the_list_and_its_filters_show_refunds_and_risks(String events, String states, boolean atRisk)
            throws Exception {
        Stream.of(events.split(" ")).forEach(this::record);

        try (var browser = new PageClient(port)) {
            browser.signIn(TestTokens.operatorToken("ops:read"));
            assertThat(String.join(
                            " ",
                            STATE.matcher(browser.get("/orders").body())
                                    .results()
                                    .map(found -> found.group(1))
                                    .toList()))
                    .isEqualTo(states);
            assertThat(browser.get("/orders?atRisk=true").body().contains("N-1"))
                    .isEqualTo(atRisk);
            assertThat(browser.get("/orders?state=PAID").body().contains("N-1")).isEqualTo(states.equals("Paid"));
        }
    }

    @Test
    void a_dispute_lists_an_order_that_the_index_lacks() {
        jdbc.update("delete from orders_seen");

        record("2:disputed");

        assertThat(index.find(id).map(order -> order.outTradeNo() + " " + order.risk()))
                .hasValue("N-1 Disputed");
    }

    @Test
    void a_search_reads_few_of_twenty_thousand_orders(@Autowired TransactionTemplate transaction) {
        transaction.executeWithoutResult(status -> {
            status.setRollbackOnly();
            jdbc.execute("""
                    insert into orders_seen select md5(n::text)::uuid, 'acme', 'INV-' || n, 'wallet-' || n % 3, 'EUR', 1, 'OrderPaid', now()
                      from generate_series(1, 20000) n;
                    insert into refunds_seen select order_id, 'console-1' from orders_seen;
                    insert into order_risks select order_id, true, true, now() from orders_seen;
                    analyze orders_seen, refunds_seen, order_risks""");
            // The driver and the server switch to a generic plan after ten executions.
            for (int i = 0; i < 3; i++) {
                for (String text : List.of("INV-7", "7", "nothing", "wallet-1", "console-1", id.toString())) {
                    long before = rowsRead();

                    index.list(Filter.of(text), null, 51);
                    index.endingWith(text, 50);

                    assertThat(rowsRead() - before).as(text).isLessThan(500);
                }
            }
        });
    }

    @ParameterizedTest
    @CsvSource({"OrderPlaced, TIMED_OUT, true", "OrderPlaced, PAYMENT_TIMED_OUT, false", "OrderQueued, TIMED_OUT, false"
    })
    void only_a_timeout_that_no_payer_can_cause_is_remembered(String before, String reason, boolean remembered) {
        jdbc.update("delete from last_timeout");
        jdbc.update("update orders_seen set last_event = ?", before);

        record("2:" + reason);

        assertThat(index.lastTimeout() != null).isEqualTo(remembered);
    }

    private long rowsRead() {
        return jdbc.queryForObject("""
                select sum(pg_stat_get_xact_tuples_returned(oid)) from pg_class where relname ~ '^(orders_seen|refunds_seen|order_risks)'
                """, Long.class);
    }

    private void record(String step) {
        SpecificRecord event = event(step.substring(2));
        Instant at = placed.plusSeconds(step.charAt(0) - '0');
        var record = new ConsumerRecord<>("order.events", 0, 0, bytes(id), wire.encode("order.events", event));
        record.headers()
                .add("ce_id", bytes(UUID.randomUUID()))
                .add("ce_type", bytes(event.getSchema().getName()))
                .add("ce_time", bytes(at));
        OrderRecorder.recordTimeout(record, wire, index);
        index.merge(Stream.ofNullable(OrderRecorder.read(record, wire)).toList());
        OrderRecorder.recordRisk(record, wire, index);
    }

    private SpecificRecord event(String name) {
        boolean won = name.equals("won");
        return switch (name) {
            case "paid" -> new OrderPaid(id, "acme", "N-1", "EUR", 700L, null, null, null, null);
            case "TIMED_OUT", "PAYMENT_TIMED_OUT" -> new OrderCanceled(id, "acme", name);
            case "OPEN", "APPROVED", "REJECTED" ->
                new OrderReviewed(id, "acme", "N-1", "prv_1", name, null, 1, !name.equals("APPROVED"), null, null);
            case "disputed", "won", "lost" ->
                new OrderDisputed(
                        id,
                        "acme",
                        "N-1",
                        "dp_1",
                        name,
                        "EUR",
                        700L,
                        name.equals("lost") ? 700L : 0L,
                        null,
                        1,
                        null,
                        null,
                        name.equals("disputed"),
                        !won);
            default ->
                new OrderRefunded(
                        id,
                        "acme",
                        "N-1",
                        "R",
                        "EUR",
                        1L,
                        Long.valueOf(name.substring("refunded-".length())),
                        null,
                        null);
        };
    }

    private static byte[] bytes(Object value) {
        return value.toString().getBytes(StandardCharsets.UTF_8);
    }
}
