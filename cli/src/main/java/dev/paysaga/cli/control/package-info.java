/**
 * Commands that start, stop, inspect and give access to the local stack. Start at {@link dev.paysaga.cli.control.UpCommand}.
 *
 * <p>Uses: client, command, processes, restart
 */
@NullMarked
package dev.paysaga.cli.control;

import org.jspecify.annotations.NullMarked;
