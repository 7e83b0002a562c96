/**
 * The pages of accounts, reports, imported statements and the proof of cash. Start at {@code LedgerPages} or {@code SourcePages}.
 *
 * <p>Uses: action, client, page, recording
 */
@NullMarked
package dev.paysaga.console.finance;

import org.jspecify.annotations.NullMarked;
