/**
 * Order-service: the orders of all merchants, and the decision after which an order is completed instead of canceled. Start at
 * {@link dev.paysaga.order.OrderPlacer} for new orders and at {@link dev.paysaga.order.OrderParticipant} for events.
 */
@NullMarked
package dev.paysaga.order;

import org.jspecify.annotations.NullMarked;
