/**
 * The commands {@code backup} and {@code restore} of a server installation. They run in its container {@code cli}.
 * Start at {@link dev.paysaga.stack.backup.Backup}.
 *
 * <p>Uses: cli, processes
 */
@NullMarked
package dev.paysaga.stack.backup;

import org.jspecify.annotations.NullMarked;
