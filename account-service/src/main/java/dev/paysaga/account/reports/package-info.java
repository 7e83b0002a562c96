/**
 * Account statements, the journal and the trial balance. They only read the ledger. Start at {@code ReportApi}.
 *
 * <p>Uses: accounts, invoices, ledger, settlement, shared
 *
 * <p>Reads: accounts, balance_rollups, ledger_rollup, payment_references, payments, reversed_lines, statement_lines, statement_sources, transfers
 */
@NullMarked
package dev.paysaga.account.reports;

import org.jspecify.annotations.NullMarked;
