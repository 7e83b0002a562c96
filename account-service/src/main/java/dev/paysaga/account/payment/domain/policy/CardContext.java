package dev.paysaga.account.payment.domain.policy;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What a reaction about a card payment needs besides the payment.
 *
 * @param providerAccountId the merchant's active provider account, for a new payment; null if there is none
 * @param at the time of the event, which stays the same when a restored database processes it again
 */
public record CardContext(@Nullable UUID providerAccountId, Instant at) {}
