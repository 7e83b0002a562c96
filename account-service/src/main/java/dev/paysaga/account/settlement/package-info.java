/**
 * Imports bank and provider statements, matches their lines with transfers, and proves the cash.
 * Start at {@code LineMatching}.
 *
 * <p>Uses: cards, invoices, ledger, payment, provider, shared, suspense
 *
 * <p>Owns: expected_transfers, line_details, line_inquiries, manual_matches, other_money, payment_parts, reversed_lines, source_progress, stated_balances,
 * statement_imports, statement_lines, statement_sources, unshared_lines
 *
 * <p>Reads: accounts, balance_rollups, card_payments, deposits, ledger_rollup, payment_references, payments, provider_references,
 * transfers, withdrawals
 *
 * <p>Writes: provider_accounts
 */
@NullMarked
package dev.paysaga.account.settlement;

import org.jspecify.annotations.NullMarked;
