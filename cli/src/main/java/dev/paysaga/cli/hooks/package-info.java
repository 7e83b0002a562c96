/**
 * The commands {@code hooks}, which receives webhooks on this machine, and {@code notify}, which sends them to operators.
 * Start at {@link dev.paysaga.cli.hooks.HooksCommand}.
 *
 * <p>Uses: client, command, processes
 */
@NullMarked
package dev.paysaga.cli.hooks;

import org.jspecify.annotations.NullMarked;
