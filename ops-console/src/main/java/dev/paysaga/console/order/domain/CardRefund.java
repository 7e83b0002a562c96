package dev.paysaga.console.order.domain;

import dev.paysaga.events.RefundKind;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A refund of a card payment, as account-service reports it. docs/reference/refund-rules.md explains the amounts, which are in minor units. */
public record CardRefund(
        String refundNo,
        long amount,
        String status,
        @Nullable String reason,
        @Nullable String providerReason,
        Map<String, Long> replaces,
        long unclear,
        boolean asked,
        boolean waiting,
        long owed,
        long waived) {

    /** The failure reason of a canceled refund (docs.stripe.com/api/refunds/cancel). */
    private static final String CANCELED_BY_MERCHANT = "merchant_request";

    private static final String REFUNDED_ELSEWHERE = "REFUNDED_ELSEWHERE";
    private static final String EXCEEDS_CAPTURED = "REFUND_EXCEEDS_CAPTURED";

    /** Paysaga's reasons, and Stripe's (docs.stripe.com/refunds#failed-refunds). */
    private static final Map<String, String> REASONS = Map.ofEntries(
            Map.entry(CANCELED_BY_MERCHANT, "Staff canceled it in the provider's dashboard"),
            Map.entry("expired_or_canceled_card", "The card has expired or is closed"),
            Map.entry("lost_or_stolen_card", "The card was lost or stolen"),
            Map.entry("declined", "The payer's bank declined it"),
            Map.entry("insufficient_funds", "The merchant's balance at the provider is too low"),
            Map.entry("charge_for_pending_refund_disputed", "The payer disputed the payment"),
            Map.entry("charge_pending", "The payment has not arrived yet"),
            Map.entry("processing", "The provider is processing it"),
            Map.entry("unknown", "The provider gave no reason"),
            Map.entry("CHARGE_DISPUTED", "The payer disputed the payment"),
            Map.entry("PROVIDER_REFUSED", "The provider refused it"),
            Map.entry("AMOUNT_NOT_SUPPORTED", "The provider does not support this amount"),
            Map.entry("RETURNED_TO_MERCHANT", "Staff marked it as failed"),
            Map.entry(EXCEEDS_CAPTURED, "Not sent, because it exceeded what was left of the payment"),
            Map.entry(REFUNDED_ELSEWHERE, "Not sent, because the payer may already have been repaid"));

    public CardRefund {
        replaces = new TreeMap<>(Objects.requireNonNullElse(replaces, Map.of())); // release 0.5.0 does not send it
    }

    /** Whether Paysaga itself stopped a refund that failed with this reason. */
    public static boolean wasStopped(@Nullable String reason) {
        return REFUNDED_ELSEWHERE.equals(reason) || EXCEEDS_CAPTURED.equals(reason);
    }

    public String name() {
        return RefundKind.words(refundNo);
    }

    /** The part of its amount that repeats no other refund. Paysaga's own entries are no returns. */
    public long newReturn() {
        return switch (RefundKind.of(refundNo)) {
            case REQUESTED, OUTSIDE ->
                amount - replaces.values().stream().mapToLong(Long::longValue).sum();
            case PAID_ELSEWHERE, KEPT, CANCELLATION -> 0;
        };
    }

    public boolean hasFailed() {
        return status.equals("FAILED") || status.equals("RETURNED");
    }

    public boolean wasCanceledByStaff() {
        return CANCELED_BY_MERCHANT.equals(providerReason);
    }

    /** Whether it is owed, and staff have canceled it or a retry of it. That may have been a duplicate. */
    public boolean isCanceledDebt(List<CardRefund> all) {
        return owed > 0
                && all.stream()
                        .filter(CardRefund::wasCanceledByStaff)
                        .anyMatch(canceled -> canceled.equals(this) || canceled.replaces.containsKey(refundNo));
    }

    public boolean wasWithheld() {
        return hasFailed() && REFUNDED_ELSEWHERE.equals(reason);
    }

    /** Who made it, and where. */
    public String origin() {
        return switch (RefundKind.of(refundNo)) {
            case REQUESTED -> ActionNumbers.isOwn(refundNo) ? "Staff, in this console" : "The shop, or staff by API";
            case OUTSIDE -> "Staff, in the provider's dashboard";
            case PAID_ELSEWHERE -> "Staff, outside Paysaga";
            case KEPT, CANCELLATION -> "Paysaga, for the canceled order";
        };
    }

    public String outcome() {
        return switch (status) {
            case "COMPLETED" -> "Completed";
            case "PAID_OUT" -> "Recorded as paid";
            case "FAILED", "RETURNED" -> wasCanceledByStaff() ? "Canceled" : "Failed";
            case "SUSPENDED" -> "Suspended";
            default -> waiting ? "Waits for an answer" : "Pending";
        };
    }

    /** Why it is pending or has failed; empty if no reason is known. */
    public String why() {
        String term = providerReason == null ? reason : providerReason;
        return term == null
                ? ""
                : REASONS.getOrDefault(
                        term, "Reason: " + term.toLowerCase(Locale.ROOT).replace('_', ' '));
    }
}
