package dev.paysaga.account;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.account.ledger.BalanceRollup;
import dev.paysaga.account.ledger.PeriodSums;
import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.ledger.domain.Ledger;
import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.account.payment.DueRefunds;
import dev.paysaga.account.payment.LockedPayments;
import dev.paysaga.account.payment.OverdueHolds;
import dev.paysaga.events.OrderLine;
import dev.paysaga.events.RefundRequested;
import dev.paysaga.events.ResolveWorkOrder;
import dev.paysaga.events.RestockLine;
import dev.paysaga.events.StockReserved;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.inbox.Participant;
import dev.paysaga.saga.inbox.ReceivedEvent;
import dev.paysaga.saga.outbox.Announcement;
import dev.paysaga.saga.outbox.Outbox;
import dev.paysaga.sandbox.Sandbox;
import dev.paysaga.testkit.TestServers;
import dev.paysaga.testkit.TestTokens;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Import;
import org.springframework.dao.TransientDataAccessException;
import org.springframework.http.MediaType;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.web.servlet.client.RestTestClient;
import org.springframework.test.web.servlet.client.RestTestClient.ResponseSpec;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.JsonNode;

/**
 * Account-service with a real database. Each test has a merchant of its own. The jobs, the consumers and the relay do not run:
 * tests call the jobs and hand in the events.
 */
@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {
            "saga.consumer.enabled=false",
            "saga.relay.enabled=false",
            "account.refund-pauses=0s,0s",
            "account.hold-overdue=0s",
            "account.refund-poll=1d",
            "account.hold-poll=1d",
            "account.rollup=1d",
            "account.settlement.poll=1d",
            "account.settlement.grace=0s",
            "account.settlement.pause-factor=0",
            "account.stripe.timeout=2m",
            "account.cards.closed-accounts=00000000-0000-0000-0000-000000000001",
            "account.cards.first-retry=50ms",
            "account.cards.longest-retry=200ms",
            "account.cards.debit-refund-delay=11d",
            "account.cards.payer-poll=1d"
        })
@Import(StatementCounter.class)
public abstract class AccountTestBase {

    /** Long enough for a loaded machine. */
    protected static final Duration PATIENCE = Duration.ofMinutes(2);

    protected static final String OPS = TestTokens.operatorToken("ops");

    protected static final Sandbox SANDBOX = Sandbox.start();

    /** The lines of the key file: 32 characters of a random UUID serve as a key. */
    protected static final List<String> SEAL_KEYS = Stream.of("2 ", "1 ")
            .map(number -> number
                    + Base64.getEncoder()
                            .encodeToString(
                                    UUID.randomUUID().toString().substring(4).getBytes(StandardCharsets.UTF_8)))
            .toList();

    @Autowired
    protected Participant<LockedPayments> account;

    @Autowired
    protected DueRefunds dueRefunds;

    @Autowired
    protected OverdueHolds overdueHolds;

    @Autowired
    protected BalanceRollup rollup;

    @Autowired
    protected PeriodSums periodSums;

    @Autowired
    protected TransactionTemplate transaction;

    @Autowired
    protected Outbox outbox;

    @Autowired
    protected JdbcClient jdbc;

    @LocalServerPort
    protected int port;

    protected final String merchant = "m-" + UUID.randomUUID();
    protected final String token = TestTokens.token(merchant, "accounts:write", "accounts:read");
    protected RestTestClient http = RestTestClient.bindToServer().build();

    @DynamicPropertySource
    static void servers(DynamicPropertyRegistry registry) throws IOException {
        Path keys = Files.write(Files.createTempFile("card-keys", ""), SEAL_KEYS);
        keys.toFile().deleteOnExit();
        registry.add("account.cards.key-file", keys::toString);
        registry.add("account.cards.base-url", () -> "http://127.0.0.1:1/");
        registry.add("account.stripe.api-base", SANDBOX.url()::toString);
        TestServers.properties("account").forEach((name, value) -> registry.add(name, () -> value));
    }

    @BeforeEach
    void connect() {
        var client = new JdkClientHttpRequestFactory();
        client.setReadTimeout(PATIENCE);
        http = RestTestClient.bindToServer(client)
                .baseUrl("http://127.0.0.1:" + port)
                .build();
    }

    // ---- over HTTP ----

    protected ResponseSpec post(String bearer, String path, String body) {
        return http.post()
                .uri(path)
                .header("Authorization", "Bearer " + bearer)
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .contentType(MediaType.APPLICATION_JSON)
                .body(body.replace('\'', '"'))
                .exchange();
    }

    protected ResponseSpec get(String bearer, String path, Object... variables) {
        return http.get()
                .uri(path, variables)
                .header("Authorization", "Bearer " + bearer)
                .exchange();
    }

    protected ResponseSpec open(String accountId, String kind, String currency) {
        return post(
                token,
                "/v1/accounts",
                "{'accountId': '%s', 'kind': '%s', 'currency': '%s'}".formatted(accountId, kind, currency));
    }

    protected ResponseSpec deposit(String accountId, String depositNo, long amount) {
        return post(
                token,
                "/v1/accounts/" + accountId + "/deposits",
                "{'depositNo': '%s', 'amount': %d}".formatted(depositNo, amount));
    }

    protected ResponseSpec withdraw(String accountId, String withdrawalNo, long amount) {
        return post(
                token,
                "/v1/accounts/" + accountId + "/withdrawals",
                "{'withdrawalNo': '%s', 'amount': %d}".formatted(withdrawalNo, amount));
    }

    /** Releases up to 0.3.0 closed a wallet regardless of its balance. */
    protected void closeAsEarlierRelease(String accountId) {
        jdbc.sql("update accounts set status = 'CLOSED' where account_key = ?")
                .param(merchant + "/" + accountId)
                .update();
    }

    protected ResponseSpec block(String accountId) {
        return post(OPS, "/v1/accounts/" + accountId + "/block", owner());
    }

    protected ResponseSpec unblock(String accountId) {
        return post(OPS, "/v1/accounts/" + accountId + "/unblock", owner());
    }

    protected String owner() {
        return "{'merchantId': '" + merchant + "'}";
    }

    /** A wallet "w" with this much and a merchant account "t". */
    protected void openAccounts(String currency, long amount) {
        open("w", "WALLET", currency).expectStatus().isCreated();
        open("t", "MERCHANT", currency).expectStatus().isCreated();
        deposit("w", "D1", amount).expectStatus().isCreated();
    }

    // ---- over Kafka, without Kafka ----

    /**
     * Handles one poll in one transaction, as the inbox does, but without the inbox: repeated events are handled again.
     *
     * @return the names of the announced events
     */
    protected List<String> poll(SpecificRecord... events) {
        return announce(List.of(events)).stream()
                .map(event -> event.getSchema().getName())
                .toList();
    }

    protected List<SpecificRecord> announce(List<? extends SpecificRecord> events) {
        List<ReceivedEvent> received = events.stream()
                .map(event -> new ReceivedEvent(EventIds.next(System.currentTimeMillis()), event, "", "", null))
                .toList();
        return Objects.requireNonNull(transaction.execute(status -> {
            LockedPayments books = account.load(received);
            var all = new ArrayList<SpecificRecord>();
            for (ReceivedEvent event : received) {
                List<SpecificRecord> announced = List.copyOf(account.react(event, books));
                outbox.append(Announcement.of(event.id(), announced));
                all.addAll(announced);
            }
            account.save(books);
            return all;
        }));
    }

    /** As {@link #poll}, repeated while concurrent transactions make it fail. */
    protected List<String> pollUntilCommitted(SpecificRecord... events) {
        while (true) {
            try {
                return poll(events);
            } catch (TransientDataAccessException e) {
                // the listener tries again, too
            }
        }
    }

    protected static <T> List<T> atOnce(List<Callable<T>> works) throws Exception {
        try (var threads = Executors.newFixedThreadPool(works.size())) {
            var start = new CyclicBarrier(works.size());
            List<Future<T>> futures = works.stream()
                    .map(work -> threads.submit(() -> {
                        start.await();
                        return work.call();
                    }))
                    .toList();
            var done = new ArrayList<T>();
            for (Future<T> future : futures) {
                done.add(future.get());
            }
            return done;
        }
    }

    protected static UUID newOrder() {
        return EventIds.next(System.currentTimeMillis());
    }

    protected StockReserved reserved(UUID order, String currency, long amount) {
        return new StockReserved(order, merchant, "w", currency, amount, List.of(new OrderLine("tea", 1L, amount)));
    }

    protected RefundRequested refund(UUID order, String refundNo, String currency, long amount) {
        return new RefundRequested(
                order, merchant, refundNo, currency, amount, null, List.of(new RestockLine("tea", 1L)));
    }

    protected ResolveWorkOrder resolve(UUID workOrder, UUID order, String action) {
        return new ResolveWorkOrder(workOrder, order, merchant, action, null, null, "ops", "decided", null);
    }

    // ---- what is stored ----

    /** A wallet's row, as posted/held. */
    protected String wallet() {
        return jdbc.sql("select posted || '/' || held from accounts where account_key = ?")
                .param(merchant + "/w")
                .query(String.class)
                .single();
    }

    /** The balance of the merchant's account "t" according to the API. */
    protected BigInteger merchantBalance() {
        return new BigInteger(Objects.requireNonNull(get(token, "/v1/accounts/t")
                .expectStatus()
                .isOk()
                .returnResult(Map.class)
                .getResponseBody()
                .get("posted")
                .toString()));
    }

    /** A total of the daily figures of all merchants. Checks that adding up the new rows does not change it. */
    protected long figure(String currency, String name) {
        long total = readFigure(currency, name);
        rollup.run();
        periodSums.run();
        assertThat(readFigure(currency, name)).as(name).isEqualTo(total);
        return total;
    }

    private long readFigure(String currency, String name) {
        JsonNode figures = Objects.requireNonNull(get(OPS, "/v1/ledger/daily-figures")
                .returnResult(JsonNode.class)
                .getResponseBody());
        assertThat(figures.path("complete").asBoolean(false)).as("%s", figures).isTrue();
        return figures.path("days")
                .valueStream()
                .filter(day -> day.path("currency").asString().equals(currency))
                .map(day -> day.path(name).bigIntegerValue())
                .reduce(BigInteger.ZERO, BigInteger::add)
                .longValue(); // may overflow, but differences stay exact
    }

    protected @Nullable String stateOf(UUID order) {
        return jdbc.sql("select state || ' v' || version from payments where order_id = ?")
                .param(order)
                .query(String.class)
                .optional()
                .orElse(null);
    }

    protected List<String> history(UUID order) {
        return jdbc.sql("""
                        select from_state || '>' || to_state || ' v' || version
                          from payment_events where payment_id = ? order by version
                        """).param(order).query(String.class).list();
    }

    /** Kinds of the order's transfers, in their order. */
    protected List<String> transfers(UUID order) {
        return jdbc.sql("select kind from transfers where order_id = ? order by seq")
                .param(order)
                .query(String.class)
                .list();
    }

    protected List<UUID> openWorkOrders(UUID order) {
        return jdbc.sql("select id from work_orders where aggregate_id = ? and status = 'OPEN'")
                .param(order)
                .query(UUID.class)
                .list();
    }

    /** Adds up the whole ledger and compares wallets with their rows, and suspense with the open work orders. */
    protected void assertLedgerBalances() {
        List<Transfer> ledger = jdbc.sql("select * from transfers order by seq")
                .query((row, n) -> new Transfer(
                        row.getObject("transfer_id", UUID.class),
                        Transfer.Kind.valueOf(row.getString("kind")),
                        row.getString("debit_account"),
                        row.getString("credit_account"),
                        row.getLong("amount"),
                        row.getString("currency"),
                        row.getObject("order_id", UUID.class),
                        row.getString("refund_no"),
                        row.getObject("pending_of", UUID.class),
                        row.getObject("work_order_id", UUID.class),
                        null))
                .list();
        var balances = Ledger.balances(ledger);
        jdbc.sql("select account_key, posted, held from accounts where kind = 'WALLET'")
                .query(row -> {
                    var sum = balances.getOrDefault(row.getString("account_key"), Ledger.Balance.ZERO);
                    assertThat(sum)
                            .isEqualTo(new Ledger.Balance(
                                    BigInteger.valueOf(row.getLong("posted")),
                                    BigInteger.valueOf(row.getLong("held"))));
                });
        jdbc.sql("""
                        select currency, sum(amount) as open from work_orders
                         where status = 'OPEN' and amount is not null group by currency
                        """).query(row -> {
            assertThat(balances.get(Account.suspense(row.getString("currency"))).posted())
                    .isEqualTo(row.getBigDecimal("open").toBigIntegerExact());
        });
        get(OPS, "/v1/ledger/trial-balance")
                .expectStatus()
                .isOk()
                .expectBody()
                .jsonPath("$.balanced")
                .isEqualTo(true);
    }
}
