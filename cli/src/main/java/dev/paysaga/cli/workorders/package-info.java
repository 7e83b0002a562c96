/**
 * Commands that list and resolve work orders, and approve or reject proposals.
 * Start at {@link dev.paysaga.cli.workorders.WorkOrdersCommand}.
 *
 * <p>Uses: client, command, processes
 */
@NullMarked
package dev.paysaga.cli.workorders;

import org.jspecify.annotations.NullMarked;
