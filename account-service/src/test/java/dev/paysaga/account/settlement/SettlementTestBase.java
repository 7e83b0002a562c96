package dev.paysaga.account.settlement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.account.cards.CardTestBase;
import dev.paysaga.account.ledger.domain.Currencies;
import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.account.settlement.imports.LineInquiries;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Currency;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.client.RestTestClient.ResponseSpec;
import tools.jackson.databind.JsonNode;

/** A bank source and a provider source in a currency of the test's own, so that the proof of cash shows nothing else. */
public abstract class SettlementTestBase extends CardTestBase {

    /** Other tests use these. Each test here takes one of the rest, so there can be about 110. */
    private static final String TAKEN =
            "CAD CHF CZK DKK EGP EUR GBP HKD HUF ILS NGN NOK NZD PEN PLN SAR SEK SGD USD UYU VED";

    private static final Iterator<String> CURRENCIES = Currency.getAvailableCurrencies().stream()
            .filter(currency -> currency.getDefaultFractionDigits() == 2)
            .map(Currency::getCurrencyCode)
            .filter(code -> Currencies.isCurrent(code) && !TAKEN.contains(code))
            .sorted()
            .iterator();

    protected static final String REPORT =
            "balance_transaction_id,created_utc,currency,gross,fee,net,reporting_category,source_id\n";

    @Autowired
    protected LineMatching matching;

    @Autowired
    private LineInquiries inquiries;

    protected final String bank = "bank-" + UUID.randomUUID().toString().substring(0, 8);
    protected final String provider = "stripe-" + bank;
    protected String currency;

    protected SettlementTestBase() {
        this(CURRENCIES.next());
    }

    /** For tests that need no currency of their own. */
    SettlementTestBase(String currency) {
        this.currency = currency;
    }

    @AfterEach
    void check_ledger() {
        assertLedgerBalances();
        remove_sources();
    }

    @BeforeEach
    void remove_sources() {
        Stream.of(
                        "source_progress",
                        "stated_balances",
                        "statement_imports",
                        "statement_sources",
                        "statement_lines",
                        "expected_transfers")
                .forEach(table -> jdbc.sql("delete from " + table).update());
    }

    protected void createSources(long bankOpening) {
        post(OPS, "/v1/statement-sources", """
                {'name': '%s', 'type': 'BANK', 'currency': '%s', 'accountNumbers': ['xx01 2345'], 'startDate': '2025-03-03',
                 'openingBalance': %d, 'merchantId': '%s'}""".formatted(bank, currency, bankOpening, merchant))
                .expectStatus()
                .isCreated();
        post(OPS, "/v1/statement-sources", """
                {'name': '%s', 'type': 'PROVIDER', 'currency': '%s', 'startDate': '2025-03-03', 'providerAccountId': '%s',
                 'payoutText': 'stripe', 'paysTo': '%s'}""".formatted(provider, currency, providerAccount, bank))
                .expectStatus()
                .isCreated();
        open("shop", "MERCHANT", currency);
    }

    protected void awaitSnapshot(UUID order, String refundStatus) {
        eventually(() -> assertThat(jdbc.sql(
                                "select coalesce(card #>> '{snapshot,refunds,0,status}', '') from card_payments where order_id = ?")
                        .param(order)
                        .query(String.class)
                        .single())
                .isEqualTo(refundStatus));
    }

    protected void matchAfterAskingTheProvider() {
        matching.run();
        inquiries.run();
        matching.run();
    }

    protected ResponseSpec fetch() {
        return post(OPS, "/v1/statement-sources/" + provider + "/fetch", "");
    }

    protected ResponseSpec reverse(String source, String importId, String members) {
        return post(
                OPS,
                "/v1/statement-sources/" + source + "/imports/" + importId + "/reversal",
                "{" + members + "'note': 'wrong file'}");
    }

    protected ResponseSpec upload(String source, String query, String file) {
        return send(source, query, MediaType.APPLICATION_OCTET_STREAM_VALUE, file.getBytes(StandardCharsets.UTF_8));
    }

    protected ResponseSpec send(String source, String query, String type, byte[] body) {
        return http.post()
                .uri("/v1/statement-sources/" + source + "/imports" + query)
                .header("Authorization", "Bearer " + OPS)
                .contentType(MediaType.parseMediaType(type))
                .body(body)
                .exchange();
    }

    /** @return the number of new lines */
    protected int imported(String source, String query, String file) {
        JsonNode result = json(upload(source, query, file));
        assertThat(result.has("newLines")).as("%s", result).isTrue();
        return result.path("newLines").asInt();
    }

    /** Status and type of a problem. */
    protected static String problem(ResponseSpec response) {
        JsonNode body = json(response);
        return body.path("status").asString() + " "
                + body.path("type").asString().replaceAll(".*:", "");
    }

    /** @param lines day of March 2025, minor units and text: "10 2500 Top-up" */
    protected String mt940(long opening, int closingDay, long closing, String... lines) {
        var file = new StringBuilder(
                ":20:1\n:25:XX012345\n:60F:C250303" + currency + major(opening).replace('.', ',') + "\n");
        for (String line : lines) {
            String[] parts = line.split(" ", 3);
            long amount = Long.parseLong(parts[1]);
            file.append(":61:2503" + parts[0] + (amount < 0 ? "D" : "C")
                    + major(Math.abs(amount)).replace('.', ',') + "NTRFNONREF\n:86:" + parts[2] + "\n");
        }
        return file
                + ":62F:C2503%02d%s%s"
                        .formatted(closingDay, currency, major(closing).replace('.', ',')) + "\n-\n";
    }

    /** @param lines id, day of March 2025, gross, fee, category and source: "txn_1 03 1000 40 charge ch_1" */
    protected String report(String... lines) {
        return Stream.of(lines)
                .map(line -> line.split(" ", -1))
                .map(part -> String.join(
                        ",",
                        part[0],
                        "2025-03-" + part[1] + " 12:00:00",
                        currency,
                        major(Long.parseLong(part[2])),
                        major(Long.parseLong(part[3])),
                        major(Long.parseLong(part[2]) - Long.parseLong(part[3])),
                        part[4],
                        part[5]))
                .collect(Collectors.joining("\n", REPORT, "\n"));
    }

    private static String major(long amount) {
        return BigDecimal.valueOf(amount, 2).toPlainString();
    }

    /** Posts a card transfer with a past date, which no request can do. */
    protected UUID card(String kind, String reference, long gain, int day) {
        return card(kind, reference, gain, Instant.parse("2025-03-%02dT12:00:00Z".formatted(day)));
    }

    protected UUID card(String kind, String reference, long gain, Instant at) {
        UUID order = newOrder();
        jdbc.sql("""
                insert into payments (order_id, merchant_id, payer_account, merchant_account, currency, amount, state, version)
                values (?, ?, ?, ?, ?, 1, 5, 1)
                """)
                .params(order, merchant, key("CLEARING"), merchant + "/shop", currency)
                .update();
        jdbc.sql("""
                insert into transfers (transfer_id, order_id, debit_account, credit_account, amount, currency, kind, refund_no, provider_ref, created_at)
                values (:order, :order, :debit, :credit, :amount, :currency, :kind, case when :kind <> 'CHARGE' then :ref end, :ref, :at::timestamptz)
                """)
                .param("order", order)
                .param("debit", gain > 0 ? key("CLEARING") : merchant + "/shop")
                .param("credit", gain > 0 ? merchant + "/shop" : key("CLEARING"))
                .param("amount", Math.abs(gain))
                .param("currency", currency)
                .param("kind", kind)
                .param("ref", reference)
                .param("at", at.toString())
                .update();
        return order;
    }

    /** Posts a deposit to the merchant's account with a past date. */
    protected UUID deposited(String depositNo, long amount, int day) {
        UUID id = Transfer.depositId(merchant, depositNo);
        jdbc.sql("""
                with d as (insert into deposits (merchant_id, deposit_no, account_id, amount, deposited_at)
                           values (?, ?, 'shop', ?, ?::timestamptz) returning *)
                insert into transfers (transfer_id, debit_account, credit_account, amount, currency, kind, created_at)
                select ?, ?, merchant_id || '/shop', amount, ?, 'DEPOSIT', deposited_at from d
                """)
                .params(
                        merchant,
                        depositNo,
                        amount,
                        "2025-03-%02d 12:00Z".formatted(day),
                        id,
                        key("EXTERNAL"),
                        currency)
                .update();
        return id;
    }

    protected String key(String role) {
        return "~/" + role
                + switch (role) {
                    case "BANK" -> "-" + bank;
                    case "EXTERNAL", "SUSPENSE" -> "";
                    default -> "-" + providerAccount;
                }
                + "-" + currency;
    }

    /** Credits less debits. */
    protected long balance(String role) {
        return jdbc.sql("""
                select coalesce(sum(case when credit_account = :key then amount else -amount end), 0)
                from transfers where :key in (debit_account, credit_account)
                """).param("key", key(role)).query(Long.class).single();
    }

    protected List<JsonNode> lines(String source, String status) {
        return List.copyOf(json(get(OPS, "/v1/statement-sources/" + source + "/lines?status=" + status))
                .path("lines")
                .values());
    }

    protected JsonNode proofOfSource(String source, String date) {
        return row(json(get(OPS, "/v1/ledger/proof-of-cash?date=" + date)).path("sources"), "source", source);
    }

    protected JsonNode proofOfCurrency() {
        return row(json(get(OPS, "/v1/ledger/proof-of-cash")).path("currencies"), "currency", currency);
    }

    protected static String values(JsonNode row, String... members) {
        return Stream.of(members)
                .map(member -> row.path(member).toString().replace("\"", ""))
                .collect(Collectors.joining(" "));
    }

    static JsonNode row(JsonNode rows, String member, String value) {
        return rows.valueStream()
                .filter(row -> row.path(member).asString().equals(value))
                .findAny()
                .orElseThrow(() -> new AssertionError("no " + value + " in " + rows));
    }

    protected ResponseSpec decide(JsonNode line, String decision) {
        return post(OPS, "/v1/work-orders/" + line.path("workOrderId").asString() + "/resolution", decision);
    }
}
