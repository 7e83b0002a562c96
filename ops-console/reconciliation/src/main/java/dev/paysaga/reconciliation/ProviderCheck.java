package dev.paysaga.reconciliation;

import static dev.paysaga.reconciliation.TransferKind.CHARGE;
import static dev.paysaga.reconciliation.TransferKind.CHARGEBACK;
import static dev.paysaga.reconciliation.TransferKind.CHARGEBACK_REVERSAL;
import static dev.paysaga.reconciliation.TransferKind.REFUND;
import static dev.paysaga.reconciliation.TransferKind.REFUND_REVERSAL;
import static dev.paysaga.reconciliation.TransferKind.SUSPEND;

import dev.paysaga.events.Amounts;
import dev.paysaga.reconciliation.StatementRows.Order;
import dev.paysaga.reconciliation.StatementRows.Transfer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Compares the transfers of one card order with the provider's last snapshot. Both come from one statement of account-service. */
record ProviderCheck(Order order, CardPayment payment, List<Transfer> transfers, Findings findings) {

    private static final Duration STALE = Duration.ofHours(1);

    /** A snapshot is only as current as the list of changes, which replaces lost callbacks. */
    static void changes(Statements statements, Instant now, Findings findings) {
        statements.read("account", "providerAccounts", account -> {
            Instant read = Instant.parse(account.path("changesAt").asText());
            if (account.path("status").asText().equals("ACTIVE") && read.isBefore(now.minus(STALE))) {
                findings.add(
                        "provider-changes-stale",
                        null,
                        account.path("providerAccountId").asText(),
                        account.path("merchantId").asText(),
                        "the provider's changes were last read at " + read + ", so refunds and disputes may be missing",
                        null,
                        null);
            }
        });
    }

    void run(boolean undecided) {
        equal("capture-differs-from-provider", "", sum(CHARGE), payment.captured());
        each("refunds-differ-from-provider", REFUND, REFUND_REVERSAL, payment.refunded());
        each("disputes-differ-from-ledger", CHARGEBACK, CHARGEBACK_REVERSAL, payment.withdrawn());
        String clearing = payment.clearingAccount(order.currency());
        long owed = transfers.stream()
                .mapToLong(one -> one.debit().equals(clearing)
                        ? one.amount()
                        : one.credit().equals(clearing) ? -one.amount() : 0)
                .sum();
        equal("clearing-differs", "", owed, payment.owed());
        if (order.state() == OrderState.CANCELED && !undecided) {
            canceled();
        }
    }

    /** The payer can pay despite a cancellation. That money must go back, or into suspense. */
    private void canceled() {
        if (List.of("OPEN", "PROCESSING", "HELD").contains(payment.status())) {
            findings.add(
                    "canceled-but-open-at-provider",
                    order,
                    format(payment.total()) + " is " + payment.status() + " at the provider",
                    payment.total());
        }
        long released = transfers.stream()
                .filter(transfer -> transfer.kind() == TransferKind.RETURN && transfer.refund() != null)
                .mapToLong(Transfer::amount)
                .sum();
        long kept = payment.owed() - sum(SUSPEND) + released;
        if (kept > 0) {
            findings.add("canceled-but-captured", order, format(kept) + " was captured and not refunded", kept);
        }
    }

    /** Compares by the provider's ids, so that two errors cannot cancel each other out. */
    private void each(String rule, TransferKind kind, TransferKind reversal, Map<String, Long> reported) {
        var posted = new TreeMap<String, Long>();
        reported.keySet().forEach(id -> posted.put(id, 0L));
        transfers.forEach(one -> posted.merge(String.valueOf(one.providerRef()), one.net(kind, reversal), Long::sum));
        posted.forEach((id, amount) -> equal(rule, "/" + id, amount, reported.getOrDefault(id, 0L)));
    }

    private void equal(String rule, String suffix, long posted, long reported) {
        if (posted != reported) {
            String detail = "the ledger has " + format(posted) + ", the provider reports " + format(reported);
            findings.add(
                    rule,
                    order.id(),
                    order.id() + suffix,
                    order.merchant(),
                    detail,
                    order.currency(),
                    posted - reported);
        }
    }

    private long sum(TransferKind kind) {
        return transfers.stream()
                .filter(transfer -> transfer.kind() == kind)
                .mapToLong(Transfer::amount)
                .sum();
    }

    private String format(long amount) {
        return Amounts.format(amount, order.currency());
    }
}
