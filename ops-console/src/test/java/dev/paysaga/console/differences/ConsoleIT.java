package dev.paysaga.console.differences;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.paysaga.console.recording.EventStore;
import dev.paysaga.console.shared.ConsoleProperties;
import dev.paysaga.reconciliation.Difference;
import dev.paysaga.reconciliation.KafkaLog;
import dev.paysaga.reconciliation.PublishedEvent;
import dev.paysaga.reconciliation.Report;
import dev.paysaga.reconciliation.Statements;
import dev.paysaga.reconciliation.TopicScan;
import dev.paysaga.reconciliation.Window;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.workorder.WorkOrder;
import dev.paysaga.saga.workorder.WorkOrders;
import dev.paysaga.testkit.TestServers;
import dev.paysaga.testkit.TestTokens;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalManagementPort;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.web.servlet.client.RestTestClient;
import org.springframework.test.web.servlet.client.RestTestClient.ResponseSpec;
import org.springframework.transaction.support.TransactionOperations;

/** Reconciles statements of four stub services, with a real database and broker. */
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
class ConsoleIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Units on the shelf without a receipt. */
    private static final AtomicLong SURPLUS = new AtomicLong();

    /** Cents in the wallet without a transfer. */
    private static final AtomicLong MONEY_SURPLUS = new AtomicLong();

    private static final AtomicBoolean UNAVAILABLE = new AtomicBoolean();

    /** Whether inventory-service fails to sum up its shelves, and serves its other sections. */
    private static final AtomicBoolean SHELVES_FAIL = new AtomicBoolean();

    /** A test holds it to keep a reconciliation waiting for the shelves, which no other job of the console requests. */
    private static final Semaphore SHELVES = new Semaphore(1);

    /** How many old orders there are, one each second. Their events have been deleted. */
    private static final AtomicInteger OLD_ORDERS = new AtomicInteger();

    private static final Instant LONG_AGO =
            Instant.now().minus(Duration.ofDays(40)).truncatedTo(ChronoUnit.SECONDS);

    /** Requests to order-service. */
    private static final Queue<String> ASKED = new ConcurrentLinkedQueue<>();

    @TempDir
    static Path folder;

    private static HttpServer services;

    @Autowired
    private DifferenceStore differences;

    @Autowired
    private ReconciliationStore reconciliations;

    @Autowired
    private WorkOrders workOrders;

    @Autowired
    private EventStore events;

    @Autowired
    private JdbcOperations jdbc;

    @Autowired
    private KafkaAdmin kafka;

    @Autowired
    private OrdersToCompare toCompare;

    @Autowired
    private MeterRegistry meters;

    @Autowired
    private ConsoleProperties properties;

    @LocalServerPort
    private int port;

    private RestTestClient http;

    @DynamicPropertySource
    static void servers(DynamicPropertyRegistry registry) throws IOException {
        TestServers.properties("console").forEach((name, value) -> registry.add(name, () -> value));
        services = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        services.createContext("/", exchange -> {
            boolean allowed =
                    "Bearer of-the-file".equals(exchange.getRequestHeaders().getFirst("Authorization"));
            byte[] body = statement(exchange.getRequestURI().toString()).getBytes(StandardCharsets.UTF_8);
            boolean shelves = exchange.getRequestURI().toString().contains("shelves");
            boolean fails = UNAVAILABLE.get() || (SHELVES_FAIL.get() && shelves);
            if (shelves) {
                SHELVES.acquireUninterruptibly();
                SHELVES.release();
            }
            exchange.sendResponseHeaders(allowed && !fails ? 200 : 500, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        services.start();
        for (String service : List.of("order", "inventory", "account", "notification")) {
            registry.add(
                    "paysaga.reconciliation.services." + service,
                    () -> "http://127.0.0.1:" + services.getAddress().getPort() + "/" + service + "/");
        }
        Path token = Files.writeString(folder.resolve("token"), "of-the-file\n");
        registry.add("paysaga.reconciliation.token-file", token::toString);
        registry.add("paysaga.reconciliation.every", () -> "300ms");
        registry.add("paysaga.reconciliation.poll", () -> "100ms");
        registry.add("paysaga.reconciliation.settling", () -> "1ms");
        registry.add("paysaga.reconciliation.share", () -> "1");
    }

    private static String statement(String uri) {
        if (uri.startsWith("/account/") && uri.contains("accounts") && MONEY_SURPLUS.get() != 0) {
            return """
                    {"accounts":[{"accountKey":"m/w","merchantId":"m","kind":"WALLET","currency":"EUR","posted":%d,"held":0,
                     "postedByTransfers":0,"heldByTransfers":0,"rolledUp":0,"rolledUpByTransfers":0}],"complete":true}""".formatted(MONEY_SURPLUS.get());
        }
        if (uri.startsWith("/order/")) {
            ASKED.add(URLDecoder.decode(uri, StandardCharsets.UTF_8));
            return uri.contains("sections=orderIds&") ? orderIds(uri) : "{\"complete\":true}";
        }
        return uri.startsWith("/inventory/") && uri.contains("shelves")
                ? """
                {"shelves":[{"merchantId":"m","sku":"tea","onHand":%d,"reserved":0,"received":10,"committed":0,"restocked":0,
                 "reservedByReservations":0}],"complete":true}""".formatted(10 + SURPLUS.get())
                : "{\"complete\":true}";
    }

    /** A page of at most 1,200 old orders. */
    private static String orderIds(String uri) {
        Matcher from = Pattern.compile("from=([^&]+)").matcher(URLDecoder.decode(uri, StandardCharsets.UTF_8));
        Instant first = from.find() ? Instant.parse(from.group(1)) : Instant.EPOCH;
        return IntStream.range(0, OLD_ORDERS.get())
                .mapToObj(LONG_AGO::plusSeconds)
                .filter(placed -> !placed.isBefore(first))
                .limit(1_200)
                .map(placed -> "{\"orderId\":\"" + new UUID(placed.toEpochMilli() << 16, 0) + "\"}")
                .collect(Collectors.joining(",", "{\"orderIds\":[", "],\"complete\":true}"));
    }

    @AfterAll
    static void stop() {
        services.stop(0);
    }

    @BeforeEach
    void connect() {
        http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
        UNAVAILABLE.set(false);
        SHELVES_FAIL.set(false);
        OLD_ORDERS.set(0);
        SURPLUS.set(0);
        MONEY_SURPLUS.set(0);
        await(() -> differences.open().isEmpty());
    }

    @Test
    void the_readiness_probe_includes_the_access_checks(@LocalManagementPort int managementPort) {
        var management = RestTestClient.bindToServer()
                .baseUrl("http://127.0.0.1:" + managementPort)
                .build();

        Awaitility.await()
                .atMost(TIMEOUT)
                .untilAsserted(() -> management
                        .get()
                        .uri("/actuator/health/readiness")
                        .exchange()
                        .expectStatus()
                        .isOk()
                        .expectBody()
                        .jsonPath("$.components.peerAccess.status")
                        .isEqualTo("UP"));
    }

    @Test
    void a_difference_gets_one_work_order_which_closes_when_it_is_gone() {
        SURPLUS.set(4);
        await(() -> reported() == 1);
        UUID asked = differences.open().getFirst().id();
        awaitAnother();
        awaitAnother();

        assertThat(differences.open()).singleElement().satisfies(found -> {
            assertThat(found.rule()).isEqualTo("shelf-differs");
            assertThat(found.subject()).isEqualTo("m/tea");
            assertThat(found.amount()).isEqualTo(4);
        });
        assertThat(workOrders.find(asked)).get().satisfies(order -> {
            assertThat(order.kind()).isEqualTo("RECONCILIATION_DIFFERENCE");
            assertThat(order.isOpen()).isTrue();
            assertThat(order.detail()).contains("shelf-differs m/tea: on hand 14", "Off by 4");
        });
        assertThat(announced("WorkOrderOpened", asked)).isEqualTo(1);

        SURPLUS.set(0);
        await(() -> differences.open().isEmpty());

        assertThat(workOrders.find(asked).map(WorkOrder::isOpen)).contains(false);
        assertThat(announced("WorkOrderResolved", asked)).isEqualTo(1);

        SURPLUS.set(4);
        await(() -> reported() == 1);

        assertThat(differences.open().getFirst().id()).as("another one").isNotEqualTo(asked);
    }

    @Test
    void a_difference_stays_open_while_its_rule_has_unlisted_ones(
            @Autowired DifferenceService service, @Autowired TransactionOperations transaction) {
        var listed = List.of(new Difference("oversold", "m/a", ""), new Difference("shelf-differs", "m/a", ""));
        transaction.executeWithoutResult(status -> {
            status.setRollbackOnly();
            service.save(new Report(listed, Map.of(), Map.of(), Set.of()), List.of(), true);

            service.save(new Report(List.of(), Map.of("oversold", 7L), Map.of(), Set.of()), List.of(), true);

            assertThat(differences.open())
                    .extracting(found -> found.rule() + " " + found.subject() + " " + found.amount())
                    .containsExactlyInAnyOrder("oversold m/a null", "too-many-differences oversold 7");
        });
    }

    @Test
    void requests_of_other_systems_are_in_no_window() {
        UUID id = new UUID(-2, 1);
        events.insert(List.of(new PublishedEvent(
                id, new TopicPartition("order.requests", 0), 0, "", "OrderRequested", "/shop", Instant.now())));

        assertThat(events.read(Window.ALL)).extracting(PublishedEvent::id).doesNotContain(id);
        jdbc.update("delete from published_events where event_id = ?", id);
    }

    @Test
    void a_written_off_difference_gets_no_second_work_order() {
        SURPLUS.set(-3);
        await(() -> reported() == 1);
        UUID asked = differences.open().getFirst().id();

        decide(asked, "{'action':'WRITE_OFF','note':'broken cups'}")
                .expectStatus()
                .isOk();
        awaitAnother();

        assertThat(differences.open()).extracting(RecordedDifference::id).containsExactly(asked);
        assertThat(workOrders.find(asked).map(WorkOrder::isOpen)).contains(false);
    }

    @Test
    void a_decided_difference_with_another_amount_gets_a_new_work_order() {
        SURPLUS.set(3);
        await(() -> reported() == 1);
        UUID asked = differences.open().getFirst().id();
        decide(asked, "{'action':'WRITE_OFF','note':'counted twice'}")
                .expectStatus()
                .isOk();

        SURPLUS.set(1_003);
        await(() ->
                differences.open().stream().anyMatch(found -> !found.id().equals(asked) && found.reportedAt() != null));

        assertThat(differences.open()).singleElement().satisfies(found -> {
            assertThat(found.amount()).isEqualTo(1_003);
            assertThat(workOrders.find(found.id())).get().satisfies(order -> {
                assertThat(order.isOpen()).isTrue();
                assertThat(order.detail()).contains("Off by 1003");
            });
        });
    }

    @Test
    void an_open_work_order_shows_the_latest_amount() {
        SURPLUS.set(-3);
        await(() -> reported() == 1);
        UUID asked = differences.open().getFirst().id();

        SURPLUS.set(-5);
        awaitAnother();

        assertThat(differences.open()).extracting(RecordedDifference::id).containsExactly(asked);
        assertThat(workOrders.find(asked)).get().satisfies(order -> {
            assertThat(order.isOpen()).isTrue();
            assertThat(order.detail()).contains("on hand 5", "Off by -5").doesNotContain("Off by -3");
        });
        assertThat(announced("WorkOrderOpened", asked)).isEqualTo(1);
    }

    @Test
    void old_closed_differences_are_deleted_and_their_work_orders_kept() {
        SURPLUS.set(4);
        await(() -> reported() == 1);
        UUID old = differences.open().getFirst().id();
        SURPLUS.set(0);
        await(() -> differences.open().isEmpty());
        SURPLUS.set(4);
        await(() -> reported() == 1);
        UUID there = differences.open().getFirst().id();
        SURPLUS.set(0);
        await(() -> differences.open().isEmpty());
        jdbc.update("update differences set gone_at = now() - interval '31 days' where id = ?", old);

        differences.deleteClosed(Duration.ofDays(30));

        assertThat(differences.find(old)).isEmpty();
        assertThat(differences.find(there)).isPresent();
        assertThat(workOrders.find(old)).isPresent();
    }

    @Test
    void the_next_reconciliation_rewrites_the_text_of_an_older_release() {
        MONEY_SURPLUS.set(50);
        await(() -> reported() == 1);
        UUID id = differences.open().getFirst().id();

        workOrders.amend(id, "Off by 50 EUR");

        await(() -> workOrders.find(id).orElseThrow().detail().contains("Off by 0.50 EUR"));
    }

    @Test
    void a_posting_is_sent_once_to_the_owner_of_the_ledger_and_resolves_the_work_order() {
        MONEY_SURPLUS.set(50);
        await(() -> reported() == 1);
        RecordedDifference found = differences.open().getFirst();
        UUID asked = found.id();
        assertThat(workOrders.find(asked).orElseThrow().detail()).contains("Off by 0.50 EUR", "POST_TO_SUSPENSE");

        String posting =
                "{'action':'POST_TO_SUSPENSE','account':'m/w','currency':'EUR','amount':50,'note':'whose is it?'}";
        decide(asked, posting)
                .expectStatus()
                .isOk()
                .expectBody()
                .jsonPath("$.action")
                .isEqualTo("POST_TO_SUSPENSE")
                .jsonPath("$.status")
                .isEqualTo("RESOLVED");
        decide(asked, posting).expectStatus().isOk();
        decide(asked, "{'action':'WRITE_OFF'}").expectStatus().isEqualTo(409);
        awaitAnother();

        assertThat(announcedAbout(found))
                .containsExactly(
                        "ops.events WorkOrderOpened", "ops.commands PostToSuspense", "ops.events WorkOrderResolved");
        assertThat(differences.open())
                .extracting(RecordedDifference::id)
                .as("asked once")
                .containsExactly(asked);
        await(() -> published("PostToSuspense", found.about()) == 1);
        // Of these events alone: the broker is shared with tests that ask about sagas of long ago.
        assertThat(jdbc.queryForList(
                        "select event_id from published_events where key = ?",
                        UUID.class,
                        found.about().toString()))
                .as("no saga seems to have begun at the epoch")
                .isNotEmpty()
                .allSatisfy(event -> assertThat(Instant.ofEpochMilli(event.getMostSignificantBits() >>> 16))
                        .isAfter(found.firstSeenAt().minus(Duration.ofDays(1))));
    }

    @Test
    void an_impossible_posting_is_refused_and_the_work_order_stays_open() {
        MONEY_SURPLUS.set(-7);
        SURPLUS.set(4);
        await(() -> reported() == 2);
        RecordedDifference money = open("balance-differs-from-ledger");
        RecordedDifference units = open("shelf-differs");

        decide(money.id(), "{'action':'POST_TO_SUSPENSE','account':'m/w','currency':'USD','amount':-7}")
                .expectStatus()
                .isEqualTo(422);
        decide(money.id(), "{'action':'PAY_OUT'}").expectStatus().isEqualTo(422);
        decide(units.id(), "{'action':'POST_TO_SUSPENSE','account':'m/w','currency':'EUR','amount':4}")
                .expectStatus()
                .isEqualTo(422);
        for (String wrong : List.of(
                "'account':'m/w','currency':'EUR','amount':0",
                "'account':'m/w','currency':'EUR'",
                "'account':'m/w','amount':-7",
                "'account':'w','currency':'EUR','amount':-7",
                "'currency':'EUR','amount':-7",
                "'account':'m/w','side':'PAYER','currency':'EUR','amount':-7",
                "'side':'NEITHER','currency':'EUR','amount':-7")) {
            decide(money.id(), "{'action':'POST_TO_SUSPENSE'," + wrong + "}")
                    .expectStatus()
                    .isBadRequest();
        }

        assertThat(workOrders.find(money.id()).map(WorkOrder::isOpen)).contains(true);
        assertThat(workOrders.find(units.id()).map(WorkOrder::isOpen)).contains(true);
        assertThat(announcedAbout(money)).containsExactly("ops.events WorkOrderOpened");
    }

    @Test
    void events_are_deleted_by_when_they_were_recorded() {
        Instant longAgo = Instant.now().minus(Duration.ofDays(40));
        PublishedEvent old = elsewhere(longAgo);
        PublishedEvent late = elsewhere(longAgo);
        PublishedEvent oldWithFutureId = elsewhere(Instant.now().plus(Duration.ofDays(999)));
        events.insert(List.of(old, late, oldWithFutureId));
        jdbc.update(
                "update published_events set recorded_at = now() - interval '31 days' where event_id in (?, ?)",
                old.id(),
                oldWithFutureId.id());

        events.deleteOld(Duration.ofDays(30));

        assertThat(jdbc.queryForList(
                        "select event_id from published_events where event_id in (?, ?, ?)",
                        UUID.class,
                        old.id(),
                        oldWithFutureId.id(),
                        late.id()))
                .containsExactly(late.id());
        jdbc.update("delete from published_events where event_id = ?", late.id());
    }

    @Test
    void the_events_of_an_order_are_found_by_its_id_even_if_their_own_id_names_another_time() {
        Instant placed = Instant.now().minusSeconds(60);
        String order = EventIds.next(placed.toEpochMilli()).toString();
        PublishedEvent ofSaga = received("ops.events", EventIds.next(placed.toEpochMilli()), order, placed.toString());
        PublishedEvent later =
                received("ops.events", newId(), order, Instant.now().toString());
        PublishedEvent ofOther =
                received("ops.events", EventIds.next(placed.toEpochMilli()), "no id", placed.toString());

        events.insert(List.of(later, ofSaga, ofOther));

        assertThat(events.withKey(order)).extracting(PublishedEvent::id).containsExactly(ofSaga.id(), later.id());
        assertThat(events.withKey("no id")).extracting(PublishedEvent::id).containsExactly(ofOther.id());
        jdbc.update("delete from published_events where key in (?, 'no id')", order);
    }

    @Test
    void an_event_counts_as_redelivered_only_at_another_offset() {
        PublishedEvent event = received("ops.events", newId(), newId().toString(), "2026-12-01T10:15:30Z");
        var copy = new PublishedEvent(
                event.id(), event.partition(), 7, event.key(), event.type(), event.source(), event.time());

        events.insert(List.of(event));
        events.insert(List.of(event));
        assertThat(events.redeliveries(event.key())).isEmpty();

        events.insert(List.of(event, copy));
        events.insert(List.of(copy));
        assertThat(events.redeliveries(event.key())).containsExactly(Map.entry(event.id(), 1));
        jdbc.update("delete from published_events where event_id = ?", event.id());
    }

    @Test
    void a_window_that_lacks_an_expected_event_waits_until_it_is_recorded() throws Exception {
        UUID id = newId();
        try (var producer = new KafkaProducer<>(
                kafka.getConfigurationProperties(), new StringSerializer(), new StringSerializer())) {
            var record = new ProducerRecord<>("ops.events", id.toString(), "");
            record.headers().add("ce_id", id.toString().getBytes(StandardCharsets.UTF_8));
            producer.send(record).get();

            assertThat(events.read(new Window(Window.time(id), null), Set.of(id)))
                    .extracting(PublishedEvent::id)
                    .contains(id);
        }
    }

    /** An event of another system. */
    private static PublishedEvent elsewhere(Instant time) {
        return new PublishedEvent(
                EventIds.next(time.toEpochMilli()),
                new TopicPartition("ops.events", 0),
                0,
                "k",
                "Something",
                "/elsewhere",
                time);
    }

    @Test
    void a_key_that_is_too_long_for_an_index_is_cut() {
        String endless = new Random(1)
                .ints(4_000, 'A', 'z')
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
        PublishedEvent odd = received("order.requests", newId(), endless, "2026-12-01T10:15:30Z");

        events.insert(List.of(odd));

        assertThat(jdbc.queryForObject(
                        "delete from published_events where event_id = ? returning key", String.class, odd.id()))
                .startsWith(endless.substring(0, 400));
    }

    @ParameterizedTest
    @ValueSource(strings = {"+999999999-12-31T23:59:59Z", "-999999999-01-01T00:00:00Z", "soon"})
    void an_invalid_time_is_replaced_by_the_time_of_the_record(String time) {
        PublishedEvent odd = received("order.requests", newId(), "k\0", time);

        events.insert(List.of(odd));

        assertThat(jdbc.update("delete from published_events where event_id = ?", odd.id()))
                .isOne();
    }

    @Test
    void an_event_of_another_system_replaces_none_of_a_service() {
        UUID id = newId();
        events.insert(List.of(
                received("order.requests", id, "k", "2026-12-01T10:15:30Z"),
                received("ops.events", id, "k", "2026-12-01T10:15:30Z")));

        assertThat(jdbc.queryForList("select topic from published_events where event_id = ?", String.class, id))
                .containsExactly("ops.events");
        jdbc.update("delete from published_events where key = 'k' and source = '/elsewhere'");
    }

    private static UUID newId() {
        return EventIds.next(System.currentTimeMillis());
    }

    private static PublishedEvent received(String topic, UUID id, String key, String time) {
        var record = new ConsumerRecord<>(topic, 0, 0, key.getBytes(StandardCharsets.UTF_8), new byte[0]);
        Map.of("ce_id", id.toString(), "ce_source", "/elsewhere", "ce_time", time)
                .forEach((name, value) -> record.headers().add(name, value.getBytes(StandardCharsets.UTF_8)));
        return Objects.requireNonNull(PublishedEvent.of(record));
    }

    private ResponseSpec decide(UUID workOrder, String decision) {
        return http.post()
                .uri("/v1/work-orders/" + workOrder + "/resolution")
                .header("Authorization", "Bearer " + TestTokens.operatorToken("ops"))
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .header("Content-Type", "application/json")
                .body(decision.replace('\'', '"'))
                .exchange();
    }

    private RecordedDifference open(String rule) {
        return differences.open().stream()
                .filter(found -> found.rule().equals(rule))
                .findFirst()
                .orElseThrow();
    }

    /** Events of the outbox since this difference was found. */
    private List<String> announcedAbout(RecordedDifference found) {
        return jdbc.queryForList(
                "select topic || ' ' || event_type from outbox where aggregate_id = ? and created_at >= ? order by seq",
                String.class,
                found.about().toString(),
                found.firstSeenAt().atOffset(ZoneOffset.UTC));
    }

    private int published(String type, UUID key) {
        Integer count = jdbc.queryForObject(
                "select count(*)::int from published_events where topic = 'ops.commands' and type = ? and key = ?",
                Integer.class,
                type,
                key.toString());
        return count == null ? 0 : count;
    }

    @Test
    void a_reconciliation_that_cannot_read_all_statements_changes_no_difference() {
        SURPLUS.set(2);
        await(() -> reported() == 1);
        List<RecordedDifference> before = differences.open();

        UNAVAILABLE.set(true);
        SURPLUS.set(0);
        await(() -> reconciliations.latest().orElseThrow().status().equals("FAILED"));

        assertThat(differences.open()).isEqualTo(before);
        assertThat(reconciliations.latest().orElseThrow().failure()).contains("does not state anything");
    }

    @Test
    void a_requested_reconciliation_compares_everything() {
        UUID id = request();
        await(() -> reconciliations.find(id).orElseThrow().status().equals("DONE"));

        Reconciliation run = reconciliations.find(id).orElseThrow();
        assertThat(run.whole()).isTrue();
        assertThat(run.found()).isZero();
        assertThat(run.counts()).containsEntry("orders", 0L);
    }

    /** @return the id of the reconciliation */
    private UUID request() {
        String location = http.post()
                .uri("/v1/reconciliations")
                .header("Authorization", "Bearer " + TestTokens.operatorToken("ops"))
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .exchange()
                .expectStatus()
                .isAccepted()
                .returnResult(String.class)
                .getResponseHeaders()
                .getFirst("Location");
        return UUID.fromString(location.substring(location.lastIndexOf('/') + 1));
    }

    @Test
    void orders_without_recorded_events_are_compared_in_windows() {
        OLD_ORDERS.set(2_500);
        ASKED.clear();

        UUID id = request();
        await(() -> reconciliations.find(id).orElseThrow().status().equals("DONE"));

        Instant second = LONG_AGO.plusSeconds(1_000);
        Instant third = LONG_AGO.plusSeconds(2_000);
        assertThat(ASKED)
                .filteredOn(uri -> uri.contains("sections=orders,refunds"))
                .anyMatch(uri -> uri.endsWith("&to=" + second))
                .anyMatch(uri -> uri.endsWith("&from=" + second + "&to=" + third))
                .anyMatch(uri -> uri.contains("&from=" + third));
    }

    @Test
    void planning_a_pass_reads_only_the_orders_of_its_next_windows() {
        OLD_ORDERS.set(50_000);
        var reads = new AtomicInteger();
        var statements = new Statements(properties.services(), () -> "of-the-file");

        List<Window> planned =
                new OrderWindows(statements, events, 10_000).since(LONG_AGO, Instant.now(), 3, reads::incrementAndGet);
        OLD_ORDERS.set(0);

        assertThat(planned)
                .hasSize(3)
                .allMatch(window -> window.to() != null && !window.to().isAfter(LONG_AGO.plusSeconds(3_000)));
        assertThat(reads).hasValueLessThan(6);
    }

    @Test
    void an_order_is_compared_again_only_after_it_has_changed() {
        Instant placed = Instant.now().minus(Duration.ofHours(3)).truncatedTo(ChronoUnit.SECONDS);
        String window = "&from=" + placed + "&to=" + placed.plusSeconds(1);
        PublishedEvent first = ofOrderService(placed);
        PublishedEvent second = ofOrderService(placed);

        events.insert(List.of(first));
        await(() -> ASKED.stream().anyMatch(uri -> uri.endsWith(window)));
        awaitAnother();
        ASKED.clear();
        awaitAnother();
        awaitAnother();
        assertThat(ASKED).as("not without a change").noneMatch(uri -> uri.endsWith(window));

        events.insert(List.of(second));
        await(() -> ASKED.stream().anyMatch(uri -> uri.endsWith(window)));
        jdbc.update("delete from published_events where event_id in (?, ?)", first.id(), second.id());
    }

    /** An event that is not in Kafka yet, as its offset says. */
    private static PublishedEvent ofOrderService(Instant time) {
        return new PublishedEvent(
                EventIds.next(time.toEpochMilli()),
                new TopicPartition("order.events", 0),
                1_000_000_000,
                "k",
                "OrderPaid",
                "/paysaga/order",
                time);
    }

    @Test
    void when_the_share_is_used_up_new_orders_are_still_compared_and_differences_in_balances_stay_open() {
        SURPLUS.set(4);
        await(() -> reported() == 1);
        try {
            toCompare.useShare(Duration.ofMinutes(1), 0.05, Duration.ofMinutes(1));
            awaitAnother();
            SURPLUS.set(0);
            ASKED.clear();
            awaitAnother();

            assertThat(ASKED).anyMatch(uri -> uri.contains("sections=orders,refunds"));
            assertThat(reported()).isOne();
            assertThat(reconciliations.latest().orElseThrow().found()).isPositive();
        } finally {
            jdbc.update("update order_pass set share_resumes_at = null");
        }
        await(() -> differences.open().isEmpty());
    }

    @Test
    void the_age_of_the_balance_check_grows_while_it_is_skipped() {
        try {
            toCompare.useShare(Duration.ofMinutes(1), 0.0001, Duration.ZERO);
            awaitAnother();
            jdbc.update("update order_pass set balances_checked_at = now() - interval '1 hour',"
                    + " older_compared_at = now() - interval '1 hour'");
            awaitAnother();
            awaitAnother();

            assertThat(age("balances")).isGreaterThan(1800);
            assertThat(age("older_orders")).isGreaterThan(1800);
            assertThat(age("new_orders")).isLessThan(1800);
        } finally {
            jdbc.update("update order_pass set share_resumes_at = null");
        }
        await(() -> age("balances") < 1800 && age("older_orders") < 1800);
    }

    @Test
    void orders_are_compared_although_the_stock_check_fails_and_its_differences_stay_open() {
        SURPLUS.set(4);
        await(() -> reported() == 1);
        SHELVES_FAIL.set(true);
        await(() -> reconciliations.latest().orElseThrow().status().equals("FAILED"));
        jdbc.update("update order_pass set balances_checked_at = now() - interval '1 hour',"
                + " older_compared_at = now() - interval '1 hour'");
        Instant failing = Instant.now();

        await(() -> toCompare.newSince().orElseThrow().isAfter(failing));

        await(() -> age("balances") > 1800 && age("older_orders") < 1800);
        await(() -> String.valueOf(reconciliations.latest().orElseThrow().failure())
                .startsWith("balances and stock: inventory"));
        assertThat(reported()).isOne();
    }

    @Test
    void a_reconciliation_ends_with_its_lease_and_one_of_an_older_release_is_left_running() {
        UUID id = newId();
        jdbc.update(
                "insert into reconciliations (id, whole, status, started_at) values (?, true, 'RUNNING', now())", id);
        try {
            assertThat(reconciliations.startNext(Duration.ZERO)).isEmpty();
            assertThat(reconciliations.find(id).orElseThrow().status()).isEqualTo("RUNNING");

            jdbc.update("update reconciliations set lease = ?, leased_until = now() where id = ?", newId(), id);

            awaitAnother();
            assertThat(reconciliations.find(id).orElseThrow().status()).isEqualTo("FAILED");
        } finally {
            jdbc.update("delete from reconciliations where id = ?", id);
        }
    }

    @Test
    void a_waiting_reconciliation_renews_its_lease_and_saves_nothing_once_it_has_lost_it() {
        UUID id;
        SHELVES.acquireUninterruptibly();
        try {
            await(SHELVES::hasQueuedThreads);
            id = jdbc.queryForObject("select id from reconciliations where status = 'RUNNING'", UUID.class);
            String renewed =
                    "select leased_until > started_at + interval '16 seconds' from reconciliations where id = ?";
            await(() -> Boolean.TRUE.equals(jdbc.queryForObject(renewed, Boolean.class, id)));

            jdbc.update("update reconciliations set status = 'FAILED', failure = 'taken over' where id = ?", id);
        } finally {
            SHELVES.release();
        }
        awaitAnother();

        Reconciliation lost = reconciliations.find(id).orElseThrow();
        assertThat(lost.status()).isEqualTo("FAILED");
        assertThat(lost.failure()).isEqualTo("taken over");
        assertThat(lost.found()).isNull();
    }

    private double age(String check) {
        return meters.get("paysaga.reconciliation.check.age")
                .tag("check", check)
                .gauge()
                .value();
    }

    @Test
    void a_scan_of_the_topics_reads_each_record_once_and_finds_those_that_arrive_between_windows() throws Exception {
        String topic = "scanned-" + UUID.randomUUID();
        Map<String, Object> settings = kafka.getConfigurationProperties();
        Instant cut = Instant.ofEpochMilli(1_000);
        List<Window> windows = List.of(new Window(null, cut), new Window(cut, null));
        List<UUID> ids = List.of(EventIds.next(1_000), EventIds.next(999), EventIds.next(1_001));
        var toRead = new AtomicLong();
        try (Admin admin = Admin.create(settings);
                var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
                TopicScan scan =
                        new KafkaLog(settings, List.of(topic)).scan(windows, (done, total) -> toRead.set(total))) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
            List<ProducerRecord<String, String>> records = ids.stream()
                    .map(id -> {
                        var record = new ProducerRecord<>(topic, "k", "");
                        record.headers().add("ce_id", id.toString().getBytes(StandardCharsets.UTF_8));
                        return record;
                    })
                    .toList();
            producer.send(records.get(0)).get();
            producer.send(records.get(1)).get();
            assertThat(scan.read(windows.getFirst()))
                    .extracting(PublishedEvent::id)
                    .containsExactly(ids.get(1));

            producer.send(records.get(2)).get();
            assertThat(scan.read(windows.getLast()))
                    .extracting(PublishedEvent::id)
                    .containsExactly(ids.get(0), ids.get(2));
            assertThat(toRead).hasValue(1);
            admin.deleteTopics(List.of(topic)).all().get();
        }
    }

    @Test
    void a_partition_whose_records_have_expired_is_not_waited_for() throws Exception {
        String topic = "expiring-" + UUID.randomUUID();
        var partition = new TopicPartition(topic, 0);
        Map<String, Object> settings = kafka.getConfigurationProperties();
        try (Admin admin = Admin.create(settings);
                var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
            producer.send(new ProducerRecord<>(topic, "k", "v")).get();
            assertThat(KafkaLog.readable(admin, List.of(topic))).containsExactly(Map.entry(partition, 1L));

            admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(1)))
                    .all()
                    .get();

            assertThat(KafkaLog.readable(admin, List.of(topic))).isEmpty();
            admin.deleteTopics(List.of(topic)).all().get();
        }
    }

    @Test
    void records_of_an_aborted_transaction_are_not_recorded_and_delay_no_reconciliation() throws Exception {
        UUID id = newId();
        var settings = new HashMap<>(kafka.getConfigurationProperties());
        settings.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, "elsewhere");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            var record = new ProducerRecord<>("ops.commands", id.toString(), "taken back");
            record.headers().add("ce_id", id.toString().getBytes(StandardCharsets.UTF_8));
            producer.send(record).get();
            producer.abortTransaction();
        }

        events.catchUp();

        assertThat(events.withKey(id.toString())).isEmpty();
    }

    @Test
    void an_event_id_with_a_time_of_1970_does_not_slow_reconciliation_down() {
        PublishedEvent odd = elsewhere(Instant.ofEpochMilli(1));
        events.insert(List.of(odd));

        UUID id = request();
        await(() -> reconciliations.find(id).orElseThrow().status().equals("DONE"));

        jdbc.update("delete from published_events where event_id = ?", odd.id());
    }

    @Test
    void a_window_never_ends_within_a_millisecond() {
        Instant begin = Instant.ofEpochMilli(5);
        List<PublishedEvent> published = Stream.of(5, 5, 5, 7, 9)
                .map(Instant::ofEpochMilli)
                .map(ConsoleIT::elsewhere)
                .toList();
        events.insert(published);

        assertThat(events.firstSince(Instant.ofEpochMilli(2))).isEqualTo(begin);
        assertThat(events.after(begin, 1)).isEqualTo(Instant.ofEpochMilli(7));
        assertThat(events.after(begin, 3)).isEqualTo(Instant.ofEpochMilli(7));
        assertThat(events.after(begin, 4)).isEqualTo(Instant.ofEpochMilli(9));
        assertThat(events.after(begin, 1_000_000)).isNull();

        published.forEach(event -> jdbc.update("delete from published_events where event_id = ?", event.id()));
    }

    @Test
    void reconciliations_need_the_scope_ops() {
        http.get()
                .uri("/v1/reconciliations/latest")
                .header("Authorization", "Bearer " + TestTokens.token("m", "orders:read"))
                .exchange()
                .expectStatus()
                .isForbidden();
    }

    private long reported() {
        return differences.open().stream()
                .filter(found -> found.reportedAt() != null)
                .count();
    }

    private int announced(String type, UUID workOrder) {
        Integer count = jdbc.queryForObject(
                "select count(*)::int from outbox where event_type = ? and headers ->> 'paysaga_causation_id' = ?",
                Integer.class,
                type,
                workOrder.toString());
        return count == null ? 0 : count;
    }

    private void awaitAnother() {
        Instant now = Instant.now();
        await(() -> reconciliations
                .latest()
                .filter(run -> run.status().equals("DONE") && run.requestedAt().isAfter(now))
                .isPresent());
    }

    private static void await(BooleanSupplier condition) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("in time").isLessThan(deadline);
            LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        }
    }
}
