/**
 * Stores what bank lines pay of each reference, adds it up, and reports differences. Start at {@code InvoiceChecks}.
 *
 * <p>Uses: ledger, payment, shared
 *
 * <p>Owns: invoice_checks, invoice_differences, line_assignments, line_shares
 *
 * <p>Reads: card_payments, held_references, payment_references, payments, reference_marks, transfers, unshared_lines
 */
@NullMarked
package dev.paysaga.account.invoices;

import org.jspecify.annotations.NullMarked;
