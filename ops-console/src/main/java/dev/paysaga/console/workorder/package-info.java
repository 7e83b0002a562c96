/**
 * The pages of work orders and parked events, with the transfers that a decision causes. Start at {@code WorkOrderPages}.
 *
 * <p>Uses: action, client, differences, finance, order, page, recording
 */
@NullMarked
package dev.paysaga.console.workorder;

import org.jspecify.annotations.NullMarked;
