/** Checks the databases after a chaos run. Start at {@link dev.paysaga.stack.chaos.verdict.PromiseAudit}. */
@NullMarked
package dev.paysaga.stack.chaos.verdict;

import org.jspecify.annotations.NullMarked;
