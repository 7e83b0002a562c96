/** Checks the databases after a chaos run. Start at {@link dev.paysaga.chaos.verdict.PromiseAudit}. */
@NullMarked
package dev.paysaga.chaos.verdict;

import org.jspecify.annotations.NullMarked;
