/**
 * The commands {@code hooks}, which receives webhooks on this machine, and {@code notify}, which sends them to operators.
 * Start at {@link dev.paysaga.stack.hooks.HooksCommand}.
 *
 * <p>Uses: cli, client, processes
 */
@NullMarked
package dev.paysaga.stack.hooks;

import org.jspecify.annotations.NullMarked;
