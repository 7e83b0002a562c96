/**
 * Reacts to the events of an order: holds, captures, voids and refunds, by wallet or card. Start at {@code AccountParticipant}.
 *
 * <p>Uses: ledger, provider, shared, suspense
 *
 * <p>Owns: card_defaults, card_payments, held_references, open_reviews, payment_events, payment_payers, payment_references, payment_refunds, payments,
 * provider_calls, provider_references, reference_marks
 *
 * <p>Reads: line_shares, provider_accounts, transfers
 *
 * <p>Writes: invoice_checks
 */
@NullMarked
package dev.paysaga.account.payment;

import org.jspecify.annotations.NullMarked;
