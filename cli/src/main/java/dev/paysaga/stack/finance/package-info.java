/**
 * Commands for bank and provider statements, the proof of cash and ledger exports.
 * Start at {@link dev.paysaga.stack.finance.LedgerCommand}.
 *
 * <p>Uses: cli, client, processes
 */
@NullMarked
package dev.paysaga.stack.finance;

import org.jspecify.annotations.NullMarked;
