package dev.paysaga.chaos.verdict;

import static dev.paysaga.cli.client.LedgerClient.accepted;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.client.LedgerClient;
import dev.paysaga.cli.client.SandboxConnection;
import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.StackFailure;
import dev.paysaga.reconciliation.Difference;
import dev.paysaga.sandbox.BankStatement;
import dev.paysaga.sandbox.Books.Transaction;
import dev.paysaga.sandbox.ItemizedReport;
import dev.paysaga.sandbox.SandboxAccount;
import java.net.http.HttpRequest;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Proves one merchant's cash with the sandbox's report and bank statement, and checks that damaged files are noticed. */
public final class SettlementVerdict {

    private static final String CURRENCY = "EUR";
    private static final String SOURCES = "v1/statement-sources";
    private static final int MATCHING_SECONDS = 180;

    private final LedgerClient ledger;
    private final String merchant;
    private final SandboxConnection connection;
    private final String bank;
    private final String provider;
    private final List<Difference> differences = new ArrayList<>();

    public SettlementVerdict(LedgerClient ledger, String merchant, SandboxConnection connection) {
        this.ledger = ledger;
        this.merchant = merchant;
        this.connection = connection;
        String name = merchant.toLowerCase(Locale.ROOT);
        this.bank = name + "-bank";
        this.provider = name + "-stripe";
    }

    /** @param counts receives the totals for the report */
    public List<Difference> differences(Map<String, Long> counts) {
        SandboxAccount account = connection.account();
        long balance = account.books().balance(CURRENCY);
        if (balance > 1) {
            account.payOut(CURRENCY, balance / 2);
        }
        account.chargeFee(CURRENCY, 10);
        List<Transaction> all = account.books().transactions();
        try {
            createSources();
            check(all, counts);
            Stream.of(provider, bank)
                    .forEach(source ->
                            accepted(ledger.post(SOURCES + "/" + source + "/changes", Map.of("retired", true))));
        } catch (StackFailure e) {
            differences.add(new Difference("settlement-failed", merchant, String.valueOf(e.getMessage())));
        }
        return differences;
    }

    /** The run's deposits came from no bank, so the bank source is limited to a merchant without any. */
    private void createSources() {
        String start = LocalDate.now(ZoneOffset.UTC).minusDays(2).toString();
        ledger.createBankSource(bank, CURRENCY, start, merchant);
        accepted(ledger.post(
                SOURCES,
                Map.of(
                        "name",
                        provider,
                        "type",
                        "PROVIDER",
                        "currency",
                        CURRENCY,
                        "startDate",
                        start,
                        "providerAccountId",
                        connection.providerAccountId(),
                        "payoutText",
                        BankStatement.PAYOUT_TEXT,
                        "paysTo",
                        bank)));
    }

    /** An import only adds lines, so the report with a removed line comes first. */
    private void check(List<Transaction> all, Map<String, Long> counts) {
        Transaction victim = all.getFirst();
        LocalDate date = all.stream()
                .map(Transaction::date)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        String closing = "?closing=" + all.stream().mapToLong(Transaction::net).sum() + "&date=" + date;
        accepted(upload(provider, closing, ItemizedReport.csv(all.subList(1, all.size()))));
        expectUnexplained("removed", victim.net());

        accepted(upload(provider, closing, connection.account().itemizedReport()));
        var statement = BankStatement.ofPayouts(merchant, CURRENCY, date, all);
        accepted(upload(bank, "", statement.camt()));
        awaitMatched(provider);
        awaitMatched(bank); // only then has the payout left the provider's transit account
        counts.merge("statement lines", (long) all.size() + statement.entries().size(), Long::sum);
        counts.merge("  cents unexplained", requireProven(provider) + requireProven(bank), Long::sum);

        expectRefused(
                provider,
                "changed",
                ItemizedReport.csv(List.of(copy(victim, victim.id(), victim.amount() + 1, victim.fee()))));
        damageBankStatement(statement);
        accepted(upload(
                provider,
                "",
                ItemizedReport.csv(List.of(copy(victim, victim.id() + "_doubled", victim.amount(), victim.fee())))));
        expectUnexplained("doubled", -victim.net());
        accepted(upload(
                provider,
                "",
                ItemizedReport.csv(List.of(copy(victim, victim.id() + "_undone", -victim.amount(), -victim.fee())))));
        awaitMatched(provider);
        List<String> pair = lines(provider, "OPEN").findValuesAsText("lineId");
        if (!pair.isEmpty()) {
            accepted(ledger.post("v1/matches", Map.of("lines", pair, "note", "a doubled line and its correction")));
        }
        requireProven(provider);
    }

    private void damageBankStatement(BankStatement statement) {
        for (BankStatement.Entry entry : statement.entries()) {
            var changed = new BankStatement.Entry(entry.date(), entry.amount() + 1, entry.text());
            Map.of(
                            "removed",
                            List.<BankStatement.Entry>of(),
                            "doubled",
                            List.of(entry, entry),
                            "changed",
                            List.of(changed))
                    .forEach((damage, entries) -> expectRefused(
                            bank,
                            damage,
                            new BankStatement(merchant, CURRENCY, statement.date(), statement.closing(), entries)
                                    .camt()));
        }
    }

    /** @return the unexplained amount, without its sign */
    private long requireProven(String source) {
        JsonNode proof = proof(source);
        if (!proof.path("status").asText().equals("PROVEN")
                || Stream.of("linesNotPosted", "transfersNotStated", "inTransit")
                        .anyMatch(open -> proof.path(open).asLong() != 0)) {
            differences.add(new Difference("cash-not-proven", source, proof.toString()));
        }
        Stream.of("OPEN", "SUSPENDED")
                .flatMap(status -> lines(source, status).valueStream())
                .forEach(line -> differences.add(new Difference("line-not-matched", source, line.toString())));
        return Math.abs(proof.path("unexplained").asLong());
    }

    private void expectUnexplained(String damage, long amount) {
        long found = proof(provider).path("unexplained").asLong();
        if (found != amount) {
            differences.add(new Difference(
                    "damage-not-reported",
                    provider,
                    "a " + damage + " line left " + found + " unexplained, not " + amount));
        }
    }

    private void expectRefused(String source, String damage, String file) {
        Answer answer = upload(source, "", file);
        if (!Set.of("line-differs", "statement-unbalanced").contains(answer.problem())) {
            differences.add(
                    new Difference("damage-not-reported", source, "a file with a " + damage + " line got " + answer));
        }
    }

    private JsonNode proof(String source) {
        awaitMatched(source);
        return readProof(source);
    }

    private void awaitMatched(String source) {
        Await.until(
                "the lines of " + source + " are matched",
                MATCHING_SECONDS,
                () -> readProof(source).path("pendingLines").asLong() == 0);
    }

    private JsonNode readProof(String source) {
        return ledger.get("v1/ledger/proof-of-cash")
                .path("sources")
                .valueStream()
                .filter(row -> row.path("source").asText().equals(source))
                .findAny()
                .orElseThrow();
    }

    private JsonNode lines(String source, String status) {
        return ledger.get(SOURCES + "/" + source + "/lines?status=" + status).path("lines");
    }

    private Answer upload(String source, String query, String file) {
        return ledger.post(
                SOURCES + "/" + source + "/imports" + query,
                "application/octet-stream",
                HttpRequest.BodyPublishers.ofString(file));
    }

    private static Transaction copy(Transaction of, String id, long amount, long fee) {
        return new Transaction(id, of.category(), of.source(), of.currency(), amount, fee, of.created());
    }
}
