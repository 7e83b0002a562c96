/**
 * Reacts to the events of an order: holds, captures, voids and refunds, by wallet or card. Start at {@code AccountParticipant}.
 *
 * <p>Uses: ledger, provider, shared, suspense
 *
 * <p>Owns: card_defaults, card_payments, held_references, open_reviews, payment_events, payment_payers, payment_references, payment_refunds, payments,
 * provider_calls, provider_references
 *
 * <p>Reads: provider_accounts, transfers
 */
@NullMarked
package dev.paysaga.account.payment;

import org.jspecify.annotations.NullMarked;
