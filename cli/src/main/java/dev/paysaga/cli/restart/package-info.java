/**
 * Restarts a replica gracefully, and measures the handover of its relay.
 *
 * <p>Uses: processes
 */
@NullMarked
package dev.paysaga.cli.restart;

import org.jspecify.annotations.NullMarked;
