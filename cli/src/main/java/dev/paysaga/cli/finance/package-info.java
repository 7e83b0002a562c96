/**
 * Commands for bank and provider statements, the proof of cash and ledger exports.
 * Start at {@link dev.paysaga.cli.finance.LedgerCommand}.
 *
 * <p>Uses: client, command, processes
 */
@NullMarked
package dev.paysaga.cli.finance;

import org.jspecify.annotations.NullMarked;
