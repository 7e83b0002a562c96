/**
 * The commands {@code reconcile} and {@code restore-check}, for the local stack or a deployed system.
 * Start at {@link dev.paysaga.stack.reconcile.Reconciliation}.
 *
 * <p>Uses: cli, client, processes
 */
@NullMarked
package dev.paysaga.stack.reconcile;

import org.jspecify.annotations.NullMarked;
