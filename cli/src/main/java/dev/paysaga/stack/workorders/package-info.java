/**
 * Commands that list and resolve work orders, and approve or reject proposals.
 * Start at {@link dev.paysaga.stack.workorders.WorkOrdersCommand}.
 *
 * <p>Uses: cli, client, processes
 */
@NullMarked
package dev.paysaga.stack.workorders;

import org.jspecify.annotations.NullMarked;
