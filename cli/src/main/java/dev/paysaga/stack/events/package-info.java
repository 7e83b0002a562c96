/**
 * The commands {@code publish} and {@code tail}, which write and read events as JSON.
 * Start at {@link dev.paysaga.stack.events.JsonEvents}.
 *
 * <p>Uses: cli, client, processes
 */
@NullMarked
package dev.paysaga.stack.events;

import org.jspecify.annotations.NullMarked;
