/**
 * Invites, lists and removes the console's named operators. Start at {@code OperatorsCommand}.
 *
 * <p>Uses: client, command, processes
 */
@NullMarked
package dev.paysaga.cli.operators;

import org.jspecify.annotations.NullMarked;
