package dev.paysaga.reconciliation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.events.Amounts;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Checks balances, shelves and suspense. Each statement holds the stored balance and the sum of the single postings in the same
 * snapshot, so they must agree at any moment, also with orders in flight.
 */
final class BalanceCheck {

    /** @param kind null if only transfers name the account and it does not exist */
    private record Account(
            String key,
            @Nullable String merchant,
            @Nullable String kind,
            String currency,
            BigInteger posted,
            BigInteger held,
            BigInteger postedByTransfers,
            BigInteger heldByTransfers,
            BigInteger rolledUp,
            BigInteger rolledUpByTransfers,
            BigInteger capturedPast) {}

    /**
     * Postings about one difference, into suspense, or out of it if negative.
     *
     * @param account the account that was corrected
     * @param merchant of the work order; null if it is not known
     * @param about the aggregate of the work order; null if there is no such work order
     * @param owed the amount of the open work order; null if it is resolved or does not exist
     */
    private record Adjustment(
            UUID workOrder,
            String currency,
            @Nullable String account,
            BigInteger adjusted,
            BigInteger returned,
            BigInteger paidOut,
            @Nullable UUID about,
            @Nullable String merchant,
            @Nullable BigInteger owed) {}

    private final Findings findings;
    private final List<Adjustment> adjustments = new ArrayList<>();

    /** All accounts but wallets. There may be millions of wallets, so they are checked while reading. */
    private final List<Account> accounts = new ArrayList<>();

    /** Sum of all transfers, by currency. */
    private final Map<String, BigInteger> sums = new TreeMap<>();

    /** Sum of the open work orders of account-service, by currency. */
    private final Map<String, BigInteger> covered = new TreeMap<>();

    /** What operators have moved from a merchant account to suspense and not returned, by account. */
    private final Map<String, BigInteger> taken = new HashMap<>();

    /** The section of account-service that lists all accounts with the sums of their transfers. */
    private final String accountSection;

    private final boolean wholeLedger;

    /** @param wholeLedger whether the services add up all transfers and all stock; otherwise they use the sums that they keep */
    BalanceCheck(Findings findings, boolean wholeLedger) {
        this.findings = findings;
        this.wholeLedger = wholeLedger;
        this.accountSection = wholeLedger ? "accountsFromLedger" : "accounts";
    }

    /** Reads the sections that do not depend on a window. */
    void read(Statements statements) {
        for (String service : Statements.SERVICES) {
            List<String> sections = switch (service) {
                case "account" -> List.of(accountSection, "adjustments", "parkedEvents", "workOrders");
                default -> List.of("parkedEvents", "workOrders");
            };
            statements.read(service, Window.ALL, sections, (section, row) -> {
                switch (section) {
                    case "accounts", "accountsFromLedger" -> account(account(row));
                    case "adjustments" -> adjustments.add(adjustment(row));
                    case "workOrders" -> workOrder(service, row);
                    default -> findings.count("parked events", 1);
                }
            });
        }
        statements.read("inventory", wholeLedger ? "shelvesFromHistory" : "shelves", this::shelf);
        new SettlementCheck(findings).run(statements);
    }

    /** Call it after everything has been read. */
    void run() {
        adjustments.forEach(this::adjusted);
        accounts.forEach(this::checkSums);
        sums.forEach((currency, sum) -> {
            if (sum.signum() != 0) {
                findings.add(
                        "ledger-does-not-sum-to-zero",
                        currency,
                        null,
                        "sum " + Amounts.format(sum, currency),
                        currency,
                        sum);
            }
        });
        coveredSuspense();
    }

    private void account(Account account) {
        sums.merge(account.currency(), account.postedByTransfers(), BigInteger::add);
        switch (account.kind()) {
            case null ->
                differ(
                        "transfer-without-account",
                        account,
                        "transfers in " + account.currency() + " name it, and there is no such account",
                        account.postedByTransfers());
            case "WALLET" -> wallet(account);
            default -> accounts.add(account);
        }
    }

    private void wallet(Account account) {
        equal("balance-differs-from-ledger", account, "posted", account.posted(), account.postedByTransfers());
        equal("held-differs-from-ledger", account, "held", account.held(), account.heldByTransfers());
        BigInteger free = account.postedByTransfers().subtract(account.heldByTransfers());
        if (free.signum() < 0) {
            differ(
                    "wallet-overdrawn",
                    account,
                    "posted " + Amounts.format(account.postedByTransfers(), account.currency()) + " is less than held "
                            + Amounts.format(account.heldByTransfers(), account.currency()),
                    free);
        }
    }

    private void checkSums(Account account) {
        equal("rollup-differs-from-ledger", account, "rolled up", account.rolledUp(), account.rolledUpByTransfers());
        BigInteger past = account.capturedPast().add(taken.getOrDefault(account.key(), BigInteger.ZERO));
        BigInteger left = account.postedByTransfers().add(past);
        if ("MERCHANT".equals(account.kind()) && left.signum() < 0) {
            differ(
                    "merchant-overdrawn",
                    account,
                    "posted " + Amounts.format(account.postedByTransfers(), account.currency())
                            + ", covered by suspense and chargebacks " + Amounts.format(past, account.currency()),
                    left);
        }
    }

    private void coveredSuspense() {
        var inSuspense = new TreeMap<String, BigInteger>();
        suspense()
                .forEach(account -> inSuspense.merge(account.currency(), account.postedByTransfers(), BigInteger::add));
        var currencies = new HashSet<>(inSuspense.keySet());
        currencies.addAll(covered.keySet());
        for (String currency : currencies) {
            BigInteger found = inSuspense.getOrDefault(currency, BigInteger.ZERO);
            BigInteger expected = covered.getOrDefault(currency, BigInteger.ZERO);
            if (!found.equals(expected)) {
                findings.add(
                        "suspense-not-covered",
                        currency,
                        null,
                        "in suspense " + Amounts.format(found, currency) + ", open work orders "
                                + Amounts.format(expected, currency),
                        currency,
                        found.subtract(expected));
            }
        }
    }

    /** Money that an operator has moved from a merchant account is no debt of the merchant, unless it was returned. */
    private void adjusted(Adjustment adjustment) {
        if (adjustment.account() != null && adjustment.adjusted().signum() > 0) {
            taken.merge(adjustment.account(), adjustment.adjusted().add(adjustment.returned()), BigInteger::add);
        }
        BigInteger found = adjustment.adjusted().add(adjustment.returned()).add(adjustment.paidOut());
        BigInteger expected = adjustment.owed() == null ? BigInteger.ZERO : adjustment.owed();
        if (!found.equals(expected)) {
            UUID about = adjustment.about();
            String work = adjustment.workOrder().toString();
            String state = about == null
                    ? "there is no such work order"
                    : adjustment.owed() == null
                            ? "the work order is resolved"
                            : "the work order is about " + Amounts.format(expected, adjustment.currency());
            String detail = "in suspense for work order " + work + " " + Amounts.format(found, adjustment.currency())
                    + ", and " + state;
            findings.add(
                    "adjustment-not-covered",
                    work,
                    adjustment.merchant(),
                    detail,
                    adjustment.currency(),
                    found.subtract(expected));
        }
    }

    private static Adjustment adjustment(JsonNode row) {
        return new Adjustment(
                UUID.fromString(row.path("workOrderId").asText()),
                row.path("currency").asText(),
                row.path("accountKey").textValue(),
                number(row, "adjusted"),
                number(row, "returned"),
                number(row, "paidOut"),
                StatementRows.uuid(row.path("aggregateId").textValue()),
                row.path("merchantId").textValue(),
                "OPEN".equals(row.path("status").textValue()) ? number(row, "owed") : null);
    }

    private List<Account> suspense() {
        return accounts.stream()
                .filter(account -> "SUSPENSE".equals(account.kind()))
                .toList();
    }

    private void shelf(JsonNode row) {
        String merchant = row.path("merchantId").asText();
        String shelf = merchant + "/" + row.path("sku").asText();
        BigInteger onHand = number(row, "onHand");
        BigInteger reserved = number(row, "reserved");
        BigInteger expected = number(row, "received")
                .add(number(row, "adjusted"))
                .subtract(number(row, "committed"))
                .add(number(row, "restocked"));
        if (!onHand.equals(expected)) {
            findings.add(
                    "shelf-differs",
                    shelf,
                    merchant,
                    "on hand " + onHand + ", receipts + adjustments - commits + restocks = " + expected,
                    null,
                    onHand.subtract(expected));
        }
        BigInteger promised = number(row, "reservedByReservations");
        if (!reserved.equals(promised)) {
            findings.add(
                    "reserved-differs",
                    shelf,
                    merchant,
                    "reserved " + reserved + ", open reservations " + promised,
                    null,
                    reserved.subtract(promised));
        }
        if (reserved.compareTo(onHand) > 0 || reserved.signum() < 0) {
            findings.add("oversold", shelf, merchant, reserved + " of " + onHand, null, onHand.subtract(reserved));
        }
    }

    private void workOrder(String service, JsonNode row) {
        findings.count("open work orders", 1);
        String currency = row.path("currency").textValue();
        if (service.equals("account") && currency != null) {
            covered.merge(currency, number(row, "amount"), BigInteger::add);
        }
    }

    private void equal(String rule, Account account, String what, BigInteger stored, BigInteger added) {
        if (!stored.equals(added)) {
            differ(
                    rule,
                    account,
                    what + " " + Amounts.format(stored, account.currency()) + ", transfers say "
                            + Amounts.format(added, account.currency()),
                    stored.subtract(added));
        }
    }

    private void differ(String rule, Account account, String detail, BigInteger amount) {
        findings.add(rule, account.key(), account.merchant(), detail, account.currency(), amount);
    }

    private static Account account(JsonNode row) {
        return new Account(
                row.path("accountKey").asText(),
                row.path("merchantId").textValue(),
                row.path("kind").textValue(),
                row.path("currency").asText(),
                number(row, "posted"),
                number(row, "held"),
                number(row, "postedByTransfers"),
                number(row, "heldByTransfers"),
                number(row, "rolledUp"),
                number(row, "rolledUpByTransfers"),
                number(row, "capturedPast"));
    }

    /** A sum may exceed the range of a long. */
    private static BigInteger number(JsonNode row, String member) {
        return row.path(member).bigIntegerValue();
    }
}
