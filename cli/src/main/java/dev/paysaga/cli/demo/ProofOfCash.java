package dev.paysaga.cli.demo;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.cli.client.LedgerClient;
import dev.paysaga.cli.client.Merchant;
import dev.paysaga.cli.client.SandboxConnection;
import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.finance.ImportText;
import dev.paysaga.cli.finance.ProofText;
import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.events.Amounts;
import dev.paysaga.sandbox.BankStatement;
import dev.paysaga.sandbox.SandboxAccount;
import dev.paysaga.sandbox.TestCard;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Ends the demo: follows its card payments to the bank. It has its own sources, so it can run again on the same data. */
final class ProofOfCash {

    private static final String NAME = "Proof of cash: the ledger agrees with the provider and the bank";
    private static final String CURRENCY = "EUR";
    private static final long PRICE = 5_000;
    private static final long PAYOUT = 3_000;

    /** The owner's money at the bank. Without it, the provider's fees would make the surplus negative. */
    private static final long CAPITAL = 10_000;

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final PaymentSystem system;
    private final PrintStream out;
    private final String run = "demo-" + Long.toString(System.currentTimeMillis(), 36);
    private final String bank = run + "-bank";
    private final String provider = run + "-stripe";
    private final String merchantId;
    private final long deposited;

    private ProofOfCash(PaymentSystem system, Scenarios played, PrintStream out) {
        this.system = system;
        this.merchantId = Objects.requireNonNullElse(played.cardMerchant(), run);
        this.deposited = played.deposited();
        this.out = out;
    }

    static Scenarios.Outcome play(PaymentSystem system, Scenarios played, PrintStream out) {
        out.printf("%n  %s%n", NAME);
        long begin = System.nanoTime();
        List<String> wrong;
        try {
            wrong = new ProofOfCash(system, played, out).prove();
        } catch (RuntimeException e) {
            wrong = List.of(e.toString());
        }
        wrong.forEach(each -> out.println("    ✗ " + each));
        return new Scenarios.Outcome(NAME, wrong, Duration.ofNanos(System.nanoTime() - begin));
    }

    private List<String> prove() {
        LedgerClient ledger = LedgerClient.of(system);
        SandboxConnection connection = SandboxConnection.connect(system, merchantId);
        SandboxAccount sandbox = connection.account();
        boolean first = ledger.proofOfCash(null).path("sources").isEmpty();
        long playMoney = deposited + (first ? depositedByShop() : 0);
        // The opening balance covers the deposits, so the bank expects those of a merchant that has none.
        long opening = create(
                        ledger,
                        bank,
                        Map.of(
                                "type",
                                "BANK",
                                "accountNumbers",
                                List.of(run),
                                "merchantId",
                                run,
                                "openingBalance",
                                playMoney + CAPITAL))
                .path("openingBalance")
                .asLong();
        step("the bank opens with " + Amounts.format(opening, CURRENCY) + ": the wallets' play money, and the owner's");
        create(
                ledger,
                provider,
                Map.of(
                        "type",
                        "PROVIDER",
                        "providerAccountId",
                        connection.providerAccountId(),
                        "paysTo",
                        bank,
                        "payoutText",
                        BankStatement.PAYOUT_TEXT));
        try {
            payByCard(sandbox);
            sandbox.payOut(CURRENCY, PAYOUT);
            step("a card pays " + Amounts.format(PRICE, CURRENCY) + "; the provider keeps its fee and pays out "
                    + Amounts.format(PAYOUT, CURRENCY));
            step("from the provider's API, " + ImportText.summary(ledger.fetch(provider)));
            byte[] camt = BankStatement.ofPayouts(
                            run,
                            CURRENCY,
                            LocalDate.now(ZoneOffset.UTC),
                            sandbox.books().transactions())
                    .camt(opening)
                    .getBytes(StandardCharsets.UTF_8);
            step("from a camt.053 file, " + ImportText.summary(ledger.importFile(bank, camt, null, null, false)));
            return check(ledger, first);
        } finally {
            // Otherwise reconciliation would soon report their statements as missing.
            List.of(provider, bank)
                    .forEach(name -> LedgerClient.accepted(
                            ledger.post(LedgerClient.source(name) + "/changes", Map.of("retired", true))));
        }
    }

    /** What the sample shop has put into its wallet; 0 without the shop. */
    private long depositedByShop() {
        var services = new Services(system);
        long sum = 0;
        for (JsonNode transfer : services.get(
                        "account",
                        "/v1/accounts/wallet-1/transfers?limit=200",
                        services.merchant("acme").token())
                .body()
                .path("transfers")) {
            sum += transfer.path("kind").asText().equals("DEPOSIT")
                    ? transfer.path("amount").asLong()
                    : 0;
        }
        return sum;
    }

    private static JsonNode create(LedgerClient ledger, String name, Map<String, ?> settings) {
        var source = new HashMap<String, Object>(settings);
        String yesterday = LocalDate.now(ZoneOffset.UTC).minusDays(1).toString();
        source.putAll(Map.of("name", name, "currency", CURRENCY, "startDate", yesterday));
        return LedgerClient.accepted(ledger.post(LedgerClient.SOURCES, source));
    }

    private void payByCard(SandboxAccount sandbox) {
        Merchant merchant = new Services(system).merchant(merchantId);
        merchant.openMerchantAccount("shop", CURRENCY);
        merchant.receive("teapot", "teapot", 1);
        var line = Map.of("sku", "teapot", "quantity", 1, "unitPrice", PRICE);
        String order = Merchant.cardOrder(
                "A-2", CURRENCY, List.of(line), "AUTOMATIC", system.ports().sandboxUrl());
        String orderId =
                LedgerClient.accepted(merchant.place(order)).path("orderId").asText();
        sandbox.pay(merchant.awaitPayPage(orderId, PATIENCE), TestCard.PAYS);
        merchant.await(orderId, Set.of("PAID"), PATIENCE);
    }

    /** @param whole whether to print the whole report, which has no other sources */
    private List<String> check(LedgerClient ledger, boolean whole) {
        Await.holds(PATIENCE, () -> differences(sources(ledger)).isEmpty());
        List<JsonNode> sources = sources(ledger);
        if (whole) {
            ProofText.print(ledger.proofOfCash(null), out);
        } else {
            sources.forEach(source -> ProofText.printSource(source, out));
        }
        return differences(sources);
    }

    private List<JsonNode> sources(LedgerClient ledger) {
        var own = new ArrayList<JsonNode>();
        for (JsonNode source : ledger.proofOfCash(null).path("sources")) {
            if (List.of(bank, provider).contains(source.path("source").asText())) {
                own.add(source);
            }
        }
        return own;
    }

    /** Empty once every line is matched and posted. */
    private static List<String> differences(List<JsonNode> sources) {
        if (sources.size() != 2) {
            return List.of("the proof lacks a source: " + sources);
        }
        return sources.stream()
                .filter(source -> !source.path("status").asText().equals("PROVEN")
                        || !source.path("ledger").equals(source.path("stated"))
                        || source.path("linesNotPosted").asLong() != 0
                        || source.path("inTransit").asLong() != 0)
                .map(source -> "the ledger differs from the statement: " + source)
                .toList();
    }

    private void step(String text) {
        out.println(Timeline.wrap("    · ", text));
    }
}
