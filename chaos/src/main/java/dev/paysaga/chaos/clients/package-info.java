/**
 * The clients of a chaos run, and the answers that they received. Start at {@link
 * dev.paysaga.chaos.clients.ClientLoad}.
 */
@NullMarked
package dev.paysaga.chaos.clients;

import org.jspecify.annotations.NullMarked;
