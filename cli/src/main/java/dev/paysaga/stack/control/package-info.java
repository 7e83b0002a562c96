/**
 * Commands that start, stop, inspect and give access to the local stack. Start at {@link dev.paysaga.stack.control.UpCommand}.
 *
 * <p>Uses: cli, client, processes, restart
 */
@NullMarked
package dev.paysaga.stack.control;

import org.jspecify.annotations.NullMarked;
