package dev.paysaga.system;

import static dev.paysaga.system.CardShop.SERVICES;
import static dev.paysaga.system.CardShop.STACK;
import static dev.paysaga.system.CardShop.TIME_LIMIT;
import static dev.paysaga.system.CardShop.accepted;
import static dev.paysaga.system.CardShop.eventually;
import static dev.paysaga.system.CardShop.line;
import static dev.paysaga.system.CardShop.sql;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.client.LedgerClient;
import dev.paysaga.cli.client.Merchant;
import dev.paysaga.cli.client.Services;
import dev.paysaga.sandbox.BankStatement;
import dev.paysaga.sandbox.CallbackMode;
import dev.paysaga.sandbox.Operation;
import dev.paysaga.sandbox.SandboxFault;
import dev.paysaga.sandbox.TestCard;
import dev.paysaga.testtools.browser.Browser;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;

/**
 * Plays a seeded mix of orders, with repeated callbacks, broken responses and a killed console. The test keeps its own books, and compares
 * the order export, the journal and the trial balance with them. The ledger dates them all today, so
 * account-service's {@code MonthEndIT} compares the figures of each day across month ends.
 */
@OnSharedStack
@EnabledIf(value = "dev.paysaga.testtools.browser.Browser#isInstalled", disabledReason = Browser.MISSING)
@Tag("console")
@Timeout(900)
class MonthOfOrdersIT {

    private static final long SEED = Long.getLong("paysaga.seed", 1);
    private static final long DEPOSIT = 90_000;

    private enum Story {
        PAID,
        CANCELED,
        WALLET_REFUND,
        PARTIAL_CAPTURE,
        DASHBOARD_REFUND,
        REFUND_OWED,
        MANUAL_REFUND,
        NO_LONGER_OWED,
        DISPUTE_WON,
        DISPUTE_LOST,
        INSTALLMENT,
        MARKED_INVOICE
    }

    /** What the test has done to an order, in cents. */
    private record Booked(
            String state, long ordered, long captured, long returned, long chargedBack, long owed, long received) {

        long net() {
            return captured - returned - chargedBack;
        }
    }

    @AutoClose
    private final CardShop shop = new CardShop();

    @AutoClose
    private final Browser browser = Browser.start();

    @TempDir
    private Path folder;

    private final Random random = new Random(SEED);
    private final LocalDate first = LocalDate.now(ZoneOffset.UTC).minusDays(1);
    private final String merchant = shop.merchant.id();
    private final String operator = SERVICES.token(null, List.of("ops"));
    private final LedgerClient ledger = LedgerClient.of(STACK);
    private final Map<String, Booked> books = new LinkedHashMap<>();
    private final Map<String, Long> transfers = new LinkedHashMap<>();
    private int numbers;

    @Test
    void the_order_export_the_journal_and_the_trial_balance_agree_to_the_cent() throws IOException {
        ledger.createBankSource(merchant, "EUR", first.toString(), merchant);
        try {
            play();
            receiveTransfers();
            SharedStack.PAYSAGA.succeed("start", "console");
            browser.driver().get(SharedStack.PAYSAGA.succeed("console").strip());
            browser.await("body:not(:has(#sign-in)) nav", TIME_LIMIT);
            compare();
            followTheFigures();
        } finally {
            accepted(ledger.post(LedgerClient.source(merchant) + "/changes", Map.of("retired", true)));
        }
        sql("account", "select id from work_orders where status = 'OPEN' and merchant_id = ?", merchant)
                .forEach(id -> resolve(id, Map.of("action", "WRITE_OFF")));
    }

    private void play() {
        shop.merchant.openWallet("alice", "EUR", DEPOSIT);
        shop.merchant.receive("tea", "tea-2", 100);
        shop.provider.callbacks(CallbackMode.TRIPLED);
        var stories = new ArrayList<>(Stream.of(Story.values())
                .flatMap(story -> Stream.of(story, story))
                .toList());
        Collections.shuffle(stories, random);
        for (int i = 0; i < stories.size(); i++) {
            if (i == stories.size() / 2) {
                assertThat(STACK.kill("console")).isTrue();
            }
            Booked booked = play(stories.get(i), 500 + random.nextInt(4000), 100 + random.nextInt(399));
            books.put(shop.orderId, booked);
        }
    }

    /** An order has two units of this price. {@code part} is less than the price. */
    private Booked play(Story story, long price, long part) {
        String number = "N-" + ++numbers;
        long total = 2 * price;
        List<?> lines = List.of(line("tea", 2, price));
        switch (story) {
            case WALLET_REFUND -> {
                shop.orderId = accepted(shop.merchant.place(Merchant.order(number, "alice", "EUR", "tea", 2, price)))
                        .text("orderId");
                shop.awaitStatus("PAID");
                accepted(shop.refund(total));
                shop.awaitStatus("REFUNDED");
                return new Booked("Refunded", total, total, total, 0, 0, 0);
            }
            case INSTALLMENT, MARKED_INVOICE -> {
                return invoice(number, lines, total, story == Story.INSTALLMENT ? part : total);
            }
            case CANCELED, PARTIAL_CAPTURE -> {
                shop.place(number, "EUR", lines, "MANUAL");
                shop.pay(TestCard.PAYS);
                shop.awaitStatus("AUTHORIZED");
                if (story == Story.CANCELED) {
                    accepted(shop.cancel());
                    shop.awaitStatus("CANCELED");
                    return new Booked("Canceled", total, 0, 0, 0, 0, 0);
                }
                shop.provider.failNext(Operation.CAPTURE, SandboxFault.BROKEN_RESPONSE);
                accepted(shop.capture("C-1", line("tea", 1, price)));
                shop.awaitStatus("PAID");
                shop.provider.failNext(Operation.REFUND, SandboxFault.BROKEN_RESPONSE);
                accepted(shop.refund(part));
                shop.awaitPayerBalance(price, part, 0);
                return new Booked("Partially refunded", total, price, part, 0, 0, 0);
            }
            default -> {
                shop.place(number, "EUR", lines, "AUTOMATIC");
                shop.pay(TestCard.PAYS);
                shop.awaitStatus("PAID");
                return afterPayment(story, total, part);
            }
        }
    }

    private Booked afterPayment(Story story, long total, long part) {
        switch (story) {
            case DASHBOARD_REFUND -> {
                shop.provider.refund(shop.page, part);
                shop.awaitPayerBalance(total, part, 0);
                return new Booked("Partially refunded", total, total, part, 0, 0, 0);
            }
            case REFUND_OWED, MANUAL_REFUND, NO_LONGER_OWED -> {
                accepted(shop.refund(part));
                shop.awaitPayerBalance(total, part, 0);
                shop.provider.failRefund(shop.page);
                shop.awaitPayerBalance(total, 0, part);
                if (story == Story.REFUND_OWED) {
                    return new Booked("Refund owed", total, total, 0, 0, part, 0);
                }
                long returned = story == Story.MANUAL_REFUND ? part : 0;
                resolve(
                        sql(
                                        "account",
                                        "select id from work_orders where status = 'OPEN' and aggregate_id = ?::uuid",
                                        shop.orderId)
                                .getFirst(),
                        Map.of("action", returned > 0 ? "PAY_OUT" : "WRITE_OFF"));
                shop.awaitPayerBalance(total, returned, 0);
                return new Booked(returned > 0 ? "Partially refunded" : "Paid", total, total, returned, 0, 0, 0);
            }
            case DISPUTE_WON, DISPUTE_LOST -> {
                shop.provider.dispute(shop.page, total);
                shop.awaitPayerBalance(total, total, -total);
                shop.provider.closeDispute(shop.page, story == Story.DISPUTE_WON);
                long lost = story == Story.DISPUTE_LOST ? total : 0;
                shop.awaitPayerBalance(total, lost, -lost);
                return new Booked(lost > 0 ? "Disputed" : "Paid", total, total, 0, lost, -lost, 0);
            }
            default -> {
                return new Booked("Paid", total, total, 0, 0, 0, 0);
            }
        }
    }

    private Booked invoice(String number, List<?> lines, long total, long received) {
        String reference = "INV-" + number;
        Map<String, ?> payment = Map.of("method", "CHECKOUT", "returnUrl", "https://shop.example/done");
        shop.orderId = accepted(shop.merchant.place(Services.json(Map.of(
                        "outTradeNo",
                        number,
                        "reference",
                        reference,
                        "currency",
                        "EUR",
                        "lines",
                        lines,
                        "payment",
                        payment))))
                .text("orderId");
        shop.awaitPage();
        transfers.put(reference, received);
        if (received < total) {
            accepted(shop.cancel());
            shop.awaitStatus("CANCELED");
            return new Booked("Canceled", total, 0, 0, 0, 0, received);
        }
        books.put(shop.orderId, new Booked("Replaced", total, 0, 0, 0, 0, 0));
        shop.orderId = accepted(SERVICES.post(
                        "order", "/v1/orders/" + shop.orderId + "/paid-another-way", "{}", shop.merchant.token()))
                .text("orderId");
        shop.awaitStatus("CANCELED");
        return new Booked("Paid outside Paysaga", total, 0, 0, 0, 0, received);
    }

    private void receiveTransfers() {
        var entries = new ArrayList<>(List.of(new BankStatement.Entry(first.plusDays(1), DEPOSIT, "first-alice")));
        transfers.forEach(
                (reference, amount) -> entries.add(new BankStatement.Entry(first.plusDays(1), amount, reference)));
        ledger.importFile(
                merchant,
                BankStatement.balanced(merchant, "EUR", first.plusDays(1), entries)
                        .camt()
                        .getBytes(UTF_8),
                null,
                null,
                false);
        ledger.proofOfCash(null);
        transfers.forEach((reference, amount) -> {
            String query =
                    "select %s from statement_lines join line_details using (line_id) where source = ? and text = ?";
            String path = "v1/statement-lines/"
                    + sql("account", query.formatted("line_id"), merchant, reference)
                            .getFirst();
            accepted(ledger.post(path + "/suspension", Map.of()));
            accepted(ledger.post(
                    path + "/shares",
                    Map.of(
                            "account",
                            merchant + "/shop",
                            "shares",
                            List.of(Map.of("reference", reference, "amount", amount)))));
            resolve(
                    ledger.get(path).path("workOrderId").asText(),
                    Map.of("action", "PAY_OUT", "account", merchant + "/shop"));
        });
        assertThat(STACK.inFlight().await(TIME_LIMIT).none()).isTrue();
    }

    private void resolve(String workOrder, Map<String, ?> decision) {
        accepted(SERVICES.post(
                "account", "/v1/work-orders/" + workOrder + "/resolution", Services.json(decision), operator));
    }

    private void compare() throws IOException {
        eventually(() -> {
            var exported = new HashMap<String, Booked>();
            for (Map<String, String> row : rows(fetch("/orders?csv=true&merchantId=" + merchant))) {
                exported.put(
                        row.get("id"),
                        new Booked(
                                row.get("state"),
                                cents(row, "ordered"),
                                cents(row, "captured"),
                                cents(row, "returned"),
                                cents(row, "charged back"),
                                cents(row, "still owed"),
                                cents(row, "received by transfer")));
            }
            assertThat(exported).as("seed %d", SEED).isEqualTo(books);
        });
        books.forEach((id, booked) -> {
            assertThat(fetch("/orders/" + id)).as(id).contains("State</dt><dd>" + booked.state() + "<");
            String filter = booked.state()
                    .replace("outside Paysaga", "another way")
                    .replace(' ', '_')
                    .toUpperCase(Locale.ROOT);
            eventually(() -> assertThat(fetch("/orders?merchantId=" + merchant + "&state=" + filter))
                    .contains(id));
        });

        String account = "liabilities:merchants:" + merchant;
        List<Map<String, String>> journal =
                export("journal", "--by", "booking", "--format", "csv", "--from", first.toString()).stream()
                        .filter(row -> !row.get("transfer").isEmpty()
                                && row.get("currency").equals("EUR"))
                        .toList();
        books.forEach((id, booked) -> assertThat(journal.stream()
                        .filter(row -> row.get("order").equals(id))
                        .mapToLong(row -> sum(List.of(row), "credit", account) - sum(List.of(row), "debit", account))
                        .sum())
                .as(id)
                .isEqualTo(booked.net()));
        long net = books.values().stream()
                .mapToLong(booked -> booked.net() + booked.received())
                .sum();
        assertThat(sum(journal, "credit", account) - sum(journal, "debit", account))
                .isEqualTo(net);

        List<Map<String, String>> balance = export("trial-balance", "--from", first.toString()).stream()
                .filter(row -> row.get("currency").equals("EUR"))
                .toList();
        assertThat(balance)
                .allSatisfy(row -> assertThat(List.of(cents(row, "debits"), cents(row, "credits")))
                        .as("%s", row)
                        .containsExactly(
                                sum(journal, "debit", row.get("account")), sum(journal, "credit", row.get("account"))));
        assertThat(balance.stream()
                        .mapToLong(row -> cents(row, "closing balance"))
                        .sum())
                .isZero();
        assertThat(balance)
                .filteredOn(row -> row.get("account").equals(account))
                .singleElement()
                .matches(row -> cents(row, "closing balance") == -net, "closes with " + -net);
        System.out.printf("%d orders and %d entries agree on %d cents%n", books.size(), journal.size(), net);
    }

    /** Each figure of the reports is on the page that it links to. */
    private void followTheFigures() throws IOException {
        for (String report : List.of("/finance", "/finance/trial-balance")) {
            open(report);
            List<Map.Entry<String, String>> figures =
                    browser.driver().findElements(By.cssSelector("td.number > a")).stream()
                            .map(link -> Map.entry(
                                    String.valueOf(link.getDomAttribute("href")),
                                    link.getText().replace("-", "")))
                            .toList();
            assertThat(figures)
                    .hasSizeGreaterThan(8)
                    .allSatisfy(figure -> assertThat(fetch(figure.getKey()))
                            .as("%s", figure)
                            .containsPattern("(<dd>|<dd><[^>]*>|: -?)" + Pattern.quote(figure.getValue())));
        }
        open("/finance/trial-balance?currency=EUR&account=liabilities:merchants:" + merchant);
        open("/finance/open?type=LINE&source=" + merchant);
        open("/orders?merchantId=" + merchant);
        for (Map.Entry<String, Booked> order : books.entrySet()) {
            if (List.of("Replaced", "Refund owed").contains(order.getValue().state())) {
                open("/orders/" + order.getKey());
            }
        }
        assertThat(browser.problems()).isEmpty();
    }

    /** Leaves a screenshot in {@code target/screenshots}. */
    private void open(String path) throws IOException {
        browser.driver()
                .get(URI.create(String.valueOf(browser.driver().getCurrentUrl()))
                        .resolve(path)
                        .toString());
        Map<String, Object> image =
                browser.driver().executeCdpCommand("Page.captureScreenshot", Map.of("captureBeyondViewport", true));
        Path screenshots = Files.createDirectories(Path.of("target", "screenshots"));
        Files.write(
                screenshots.resolve("month" + path.replaceAll("\\W+", "-") + ".png"),
                Base64.getDecoder().decode((String) image.get("data")));
    }

    private String fetch(String path) {
        return String.valueOf(browser.driver()
                .executeAsyncScript("fetch(arguments[0]).then(response => response.text()).then(arguments[1])", path));
    }

    private List<Map<String, String>> export(String... command) throws IOException {
        Path file = folder.resolve(command[0] + ".csv");
        SharedStack.PAYSAGA.succeed(Stream.concat(Stream.of(command), Stream.of("-o", file.toString()))
                .toArray(String[]::new));
        return rows(Files.readString(file));
    }

    private static List<Map<String, String>> rows(String csv) {
        assertThat(csv).doesNotContain("INCOMPLETE");
        List<String[]> lines = csv.replace("\uFEFF", "")
                .lines()
                .map(line -> line.replaceAll("\"[^\"]*\"", "text").split(",", -1))
                .toList();
        String[] columns = lines.getFirst();
        return lines.stream()
                .skip(1)
                .map(cells -> IntStream.range(0, columns.length)
                        .boxed()
                        .collect(Collectors.toMap(i -> columns[i], i -> cells[i])))
                .toList();
    }

    private static long sum(List<Map<String, String>> journal, String side, String account) {
        return journal.stream()
                .filter(row -> row.get(side).equals(account))
                .mapToLong(row -> cents(row, "amount"))
                .sum();
    }

    private static long cents(Map<String, String> row, String column) {
        return row.get(column).isEmpty()
                ? 0
                : new BigDecimal(row.get(column)).movePointRight(2).longValueExact();
    }
}
