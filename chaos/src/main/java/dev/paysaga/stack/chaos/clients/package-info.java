/**
 * The clients of a chaos run, and the answers that they received. Start at {@link
 * dev.paysaga.stack.chaos.clients.ClientLoad}.
 */
@NullMarked
package dev.paysaga.stack.chaos.clients;

import org.jspecify.annotations.NullMarked;
