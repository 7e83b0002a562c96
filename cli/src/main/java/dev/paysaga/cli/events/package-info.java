/**
 * The commands {@code publish} and {@code tail}, which write and read events as JSON.
 * Start at {@link dev.paysaga.cli.events.JsonEvents}.
 *
 * <p>Uses: client, command, processes
 */
@NullMarked
package dev.paysaga.cli.events;

import org.jspecify.annotations.NullMarked;
