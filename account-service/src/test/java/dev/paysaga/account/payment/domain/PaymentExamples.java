package dev.paysaga.account.payment.domain;

import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.ledger.domain.Account.Kind;
import dev.paysaga.account.ledger.domain.Reasons;
import dev.paysaga.account.payment.domain.policy.AttemptPolicy;
import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import dev.paysaga.events.OrderLine;
import dev.paysaga.events.PaymentBalanceChanged;
import dev.paysaga.events.PaymentReviewed;
import dev.paysaga.events.RefundRequested;
import dev.paysaga.events.ResolveWorkOrder;
import dev.paysaga.events.RestockLine;
import dev.paysaga.events.StockReserved;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/** Payments, accounts and events for tests. Orders are for 30 EUR, merchant "m", wallet "w", merchant's account "t". */
public final class PaymentExamples {

    public static final UUID ORDER = UUID.fromString("019a0000-0000-7000-8000-000000000001");
    public static final Instant NOW = Instant.parse("2026-12-01T12:00:00Z");
    static final AttemptPolicy ATTEMPTS = new AttemptPolicy(NOW, List.of(Duration.ofSeconds(1), Duration.ofSeconds(2)));
    static final List<RestockLine> ONE_TEA = List.of(new RestockLine("tea", 1L));
    static final Terms TERMS = new Terms("m/w", "m/t", "EUR", 30, null, null);

    private PaymentExamples() {}

    static Payment payment(Payment.Status status) {
        return switch (status) {
            case UNSEEN -> Payment.unseen(ORDER);
            case CANCELED -> new Payment(ORDER, "m", status, null, null, List.of(), 1);
            case FAILED -> new Payment(ORDER, "m", status, TERMS, Reasons.INSUFFICIENT_FUNDS, List.of(), 1);
            case REFUNDING -> withRefund("TRYING", "earlier", 20);
            case REFUNDED -> withRefund("COMPLETED", "earlier", 30);
            default -> new Payment(ORDER, "m", status, TERMS, null, List.of(), 1);
        };
    }

    static Payment withRefund(String refund) {
        return withRefund(refund, "r", 10);
    }

    static Payment withRefund(String refund, String refundNo, long amount) {
        boolean last = refund.equals("LAST");
        if (refund.equals("NEW")) {
            return payment(Payment.Status.CAPTURED);
        }
        var status = last ? PaymentRefund.Status.TRYING : PaymentRefund.Status.valueOf(refund);
        var reason = switch (status) {
            case COMPLETED -> null;
            case FAILED -> Reasons.REFUND_EXCEEDS_CAPTURED;
            case RETURNED -> Reasons.RETURNED_TO_MERCHANT;
            default -> Reasons.ACCOUNT_BLOCKED;
        };
        var row = new PaymentRefund(
                refundNo,
                amount,
                ONE_TEA,
                false,
                status,
                last ? 2 : status == PaymentRefund.Status.TRYING ? 1 : 0,
                status == PaymentRefund.Status.TRYING ? NOW : null,
                reason);
        var next = row.isOpen()
                ? Payment.Status.REFUNDING
                : row.isPaid() && amount == 30 ? Payment.Status.REFUNDED : Payment.Status.CAPTURED;
        return new Payment(ORDER, "m", next, TERMS, null, List.of(row), 2);
    }

    static @Nullable Account wallet(String balance, String status) {
        return wallet("EUR", balance, status);
    }

    static Account wallet(String currency, String balance, String status) {
        String[] parts = balance.split("/");
        return new Account(
                "m",
                "w",
                Kind.WALLET,
                currency,
                Account.Status.valueOf(status),
                Long.parseLong(parts[0]),
                Long.parseLong(parts[1]));
    }

    public static Account merchantAccount(String status) {
        return Account.open("m", "t", Kind.MERCHANT, "EUR").with(Account.Status.valueOf(status));
    }

    static String balance(Decision decision) {
        Account payer = decision.accounts().requirePayer();
        return payer.posted() + "/" + payer.held();
    }

    static String transfers(Decision decision) {
        return decision.transfers().stream()
                .map(t -> t.kind() + " " + t.debitAccount() + " " + t.creditAccount() + " " + t.amount()
                        + (t.refundNo() == null ? "" : " " + t.refundNo()))
                .collect(Collectors.joining(", "));
    }

    static String events(Decision decision) {
        return decision.events().stream().map(PaymentExamples::describe).collect(Collectors.joining(", "));
    }

    /** The name of the event with its reason, outcome, kind or action. */
    static String describe(SpecificRecord event) {
        if (event instanceof PaymentReviewed review) {
            return "PaymentReviewed " + review.getStatus();
        }
        if (event instanceof PaymentBalanceChanged) {
            return "Balance";
        }
        var words = new ArrayList<String>(List.of(event.getSchema().getName()));
        for (String field : List.of("reason", "outcome", "kind", "action")) {
            var known = event.getSchema().getField(field);
            if (known != null) {
                words.add(String.valueOf(event.get(known.pos())));
            }
        }
        return String.join(" ", words);
    }

    static String orEmpty(@Nullable String text) {
        return text == null ? "" : text;
    }

    static StockReserved stockReserved(long amount) {
        return new StockReserved(ORDER, "m", "w", "EUR", amount, List.of(new OrderLine("tea", 1L, amount)));
    }

    static RefundRequested refundRequested(String refundNo, long amount) {
        return new RefundRequested(ORDER, "m", refundNo, "EUR", amount, null, ONE_TEA);
    }

    static ResolveWorkOrder resolve(
            AccountWorkOrder workOrder, String action, @Nullable String refundNo, @Nullable Long amount) {
        return new ResolveWorkOrder(workOrder.id(), ORDER, "m", action, refundNo, amount, "ops", null, null);
    }
}
