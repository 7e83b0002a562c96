/**
 * Invites, lists and removes the console's named operators. Start at {@code OperatorsCommand}.
 *
 * <p>Uses: cli, client, processes
 */
@NullMarked
package dev.paysaga.stack.operators;

import org.jspecify.annotations.NullMarked;
