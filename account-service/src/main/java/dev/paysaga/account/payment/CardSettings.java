package dev.paysaga.account.payment;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/** What payments need to know about the setup for cards. The cards feature implements it. */
public interface CardSettings {

    /** The provider account for a merchant's new payments. */
    Optional<UUID> activeAccount(String merchantId);

    /** Whether the operator has declared that this account no longer exists at the provider. */
    boolean isClosed(UUID providerAccountId);

    /** How old a card authorization must be to get a work order. */
    Duration holdOverdue();

    /** How long after its success a debit is likely to bounce. */
    Duration debitRefundDelay();
}
