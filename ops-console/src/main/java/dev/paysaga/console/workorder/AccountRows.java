package dev.paysaga.console.workorder;

import dev.paysaga.events.Amounts;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The sections of account-service's statement that name the accounts of a planned transfer. */
record AccountRows(
        List<Payment> payments,
        List<Adjustment> adjustments,
        List<CardPayment> cardPayments,
        List<Transfer> transfers) {

    record Payment(
            UUID orderId,
            @Nullable String payerAccount,
            @Nullable String merchantAccount,
            long amount,
            @Nullable String currency,
            @Nullable String reason,
            boolean card) {

        String money() {
            return Amounts.format(amount, Objects.requireNonNullElse(currency, ""));
        }

        /** Empty if the payment has none. */
        String account(boolean ofPayer) {
            return Objects.requireNonNullElse(ofPayer ? payerAccount : merchantAccount, "");
        }
    }

    record Adjustment(UUID workOrderId, @Nullable String accountKey) {}

    record CardPayment(UUID orderId, boolean canceled) {}

    record Transfer(String kind, long amount) {}

    /** Whether the merchant was debited for money that went, or must go, back to the payer. */
    boolean hasRepaid() {
        return transfers.stream()
                        .mapToLong(transfer -> switch (transfer.kind()) {
                            case "REFUND", "CHARGEBACK", "SUSPEND" -> transfer.amount();
                            case "REFUND_REVERSAL", "CHARGEBACK_REVERSAL", "RETURN" -> -transfer.amount();
                            default -> 0;
                        })
                        .sum()
                > 0;
    }

    /** Whether this is a card order that was canceled or declined. */
    boolean isUnwanted(UUID orderId) {
        return payment(orderId)
                        .filter(row -> row.card() && row.reason() != null)
                        .isPresent()
                || cardPayments.stream().anyMatch(row -> row.orderId().equals(orderId) && row.canceled());
    }

    Optional<Payment> payment(UUID orderId) {
        return payments.stream().filter(row -> row.orderId().equals(orderId)).findFirst();
    }

    Optional<String> adjustedAccount(UUID workOrderId) {
        return adjustments.stream()
                .filter(row -> row.workOrderId().equals(workOrderId))
                .map(row -> Objects.requireNonNullElse(row.accountKey(), ""))
                .findFirst();
    }
}
