package dev.paysaga.chaos.verdict;

import static dev.paysaga.chaos.verdict.CardAudit.sum;

import dev.paysaga.chaos.clients.CardClients;
import dev.paysaga.chaos.clients.UnknownRefunds;
import dev.paysaga.cli.client.LedgerClient;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Sql;
import dev.paysaga.reconciliation.Difference;
import dev.paysaga.sandbox.Books;
import dev.paysaga.sandbox.SandboxAccount;
import dev.paysaga.sandbox.Traffic;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Lets the card payments of a run settle, and audits them.
 *
 * @param merchants the common prefix of the merchants' names
 */
public record CardVerdict(Databases databases, CardClients clients, UnknownRefunds unknown, String merchants) {

    private static final int AUTHORIZED = 25;

    /** Longer than the longest pause between two attempts at a provider call. */
    private static final Duration SETTLING = Duration.ofMinutes(6);

    /** A refund that the provider does show is found within this time, without help. */
    private static final Duration UNKNOWN_AFTER = Duration.ofMinutes(1);

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

    /** The sign comes from the clearing account's side, so that a transfer in the wrong direction is a difference. */
    private static final String LEDGER = """
            select order_id,
                   sum(amount * sign) filter (where kind = 'CHARGE'),
                   -sum(amount * sign) filter (where kind in ('REFUND', 'REFUND_REVERSAL')),
                   -sum(amount * sign) filter (where kind in ('CHARGEBACK', 'CHARGEBACK_REVERSAL')),
                   sum(case when kind = 'SUSPEND' then amount when kind = 'RETURN' and refund_no is not null then -amount end)
              from transfers,
                   lateral (select (debit_account like '~/CLEARING-%')::int - (credit_account like '~/CLEARING-%')::int as sign) side
             where order_id in (select order_id from payments where card and merchant_id like ?)
             group by order_id
            """;

    private static final String ORDERS = """
            select order_id, merchant_id, state, captured_amount, refunded_amount
            from orders where payment is not null and merchant_id like ?
            """;

    /** Waits until there is no difference, up to a time limit. account-service must find each change itself, except for {@link UnknownRefunds}. */
    public void awaitSettled() {
        long began = System.nanoTime();
        do {
            // Repeated, because a refund that was sent since the last round may be pending.
            clients.endFaults();
            clients.listChanges();
            LockSupport.parkNanos(CHECK_INTERVAL.toNanos());
        } while (!isSettled(System.nanoTime() - began > UNKNOWN_AFTER.toNanos())
                && System.nanoTime() - began < SETTLING.toNanos()
                && !Thread.currentThread().isInterrupted());
    }

    private boolean isSettled(boolean giveUpUnknown) {
        try {
            if (giveUpUnknown) {
                unknown.giveUp();
            }
            CardAudit audit = read();
            audit.orders().forEach((id, order) -> {
                if (order.state() == AUTHORIZED) {
                    clients.cancel(order.merchant(), id);
                }
            });
            audit.payers().forEach((id, payer) -> {
                if (payer.history().awaitsAnswer()) {
                    clients.answerQuestions(id);
                }
            });
            return audit.differences().isEmpty() && inProgress(audit) == 0;
        } catch (SQLException restarting) {
            return false;
        }
    }

    /** What {@link #awaitSettled} is waiting for. */
    public String unsettled() {
        try {
            CardAudit audit = read();
            return inProgress(audit) + " orders in progress, "
                    + audit.differences().size() + " differences from the provider";
        } catch (SQLException e) {
            return "cannot read the databases: " + e.getMessage();
        }
    }

    private static long inProgress(CardAudit audit) {
        return audit.orders().values().stream()
                .filter(order -> order.state() != PromiseAudit.CANCELED)
                .filter(order ->
                        !PromiseAudit.PAID_ONCE.contains(order.state()) || order.state() == PromiseAudit.REFUNDING)
                .count();
    }

    /** @param counts receives the totals for the report */
    public List<Difference> differences(Map<String, Long> counts) throws SQLException {
        CardAudit audit = read();
        List<Traffic> traffic =
                clients.accounts().stream().map(SandboxAccount::traffic).toList();
        counts.put("card orders", (long) audit.orders().size());
        counts.put("  provider requests", sum(traffic, Traffic::requestCount));
        counts.put("  provider faults", sum(traffic, Traffic::faultCount));
        counts.put(
                "  failed debits",
                clients.accounts().stream()
                        .flatMap(account -> account.books().transactions().stream())
                        .filter(transaction -> transaction.category().equals("charge_failure"))
                        .count());
        counts.put("  refunds given up as unknown", unknown.count());
        counts.put("  cents captured", sum(audit.provider(), Books.Entry::captured));
        counts.put("  cents refunded", sum(audit.provider(), Books.Entry::refunded));
        counts.put("  cents charged back", sum(audit.provider(), Books.Entry::withdrawn));
        counts.put("  net cents at the provider", sum(audit.provider(), Books.Entry::net));
        counts.put(
                "  net cents in the ledger",
                sum(audit.ledger().values(), posted -> posted.captured() - posted.refunded() - posted.withdrawn()));
        new RefundCounts(List.copyOf(audit.payers().values())).addTo(counts);
        var baskets = new BasketAudit(attempts(), audit.provider());
        counts.put("orders with a reference", (long) baskets.attempts().size());
        counts.put("  replaced", baskets.count("REPLACED"));
        counts.put("  already paid", baskets.count("ALREADY_PAID"));
        return Stream.concat(audit.differences().stream(), baskets.differences().stream())
                .toList();
    }

    private List<BasketAudit.Attempt> attempts() throws SQLException {
        var attempts = new ArrayList<BasketAudit.Attempt>();
        try (Connection order = databases.connect("order")) {
            Sql.each(
                    order,
                    "select order_id, merchant_id || '/' || reference, state, reason from orders where reference is not null and merchant_id like ?",
                    List.of(merchants + "%"),
                    row -> attempts.add(new BasketAudit.Attempt(
                            row.getString(1), row.getString(2), row.getInt(3), row.getString(4))));
        }
        return attempts;
    }

    /** Imports each merchant's statements. Call it last, since it adds a payout and a fee to the provider's books. */
    public List<Difference> settlement(LedgerClient ledger, Map<String, Long> counts) {
        var differences = new ArrayList<Difference>();
        clients.connections()
                .forEach((merchant, connection) ->
                        differences.addAll(new SettlementVerdict(ledger, merchant, connection).differences(counts)));
        return differences;
    }

    private CardAudit read() throws SQLException {
        var ledger = new HashMap<String, CardAudit.Ledger>();
        var orders = new HashMap<String, CardAudit.Order>();
        try (Connection account = databases.connect("account");
                Connection order = databases.connect("order")) {
            Sql.each(
                    account,
                    LEDGER,
                    List.of(merchants + "%"),
                    row -> ledger.put(
                            row.getString(1),
                            new CardAudit.Ledger(row.getLong(2), row.getLong(3), row.getLong(4), row.getLong(5))));
            Sql.each(
                    order,
                    ORDERS,
                    List.of(merchants + "%"),
                    row -> orders.put(
                            row.getString(1),
                            new CardAudit.Order(row.getString(2), row.getInt(3), row.getLong(4), row.getLong(5))));
        }
        List<Books> books =
                clients.accounts().stream().map(SandboxAccount::books).toList();
        Map<String, CardClients.Intent> intents = clients.intents();
        return new CardAudit(
                books.stream().flatMap(account -> account.payments().stream()).toList(),
                ledger,
                orders,
                intents,
                PayerAudits.read(databases, merchants, books, orders, intents));
    }
}
