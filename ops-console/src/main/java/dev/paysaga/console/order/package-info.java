/**
 * The order list, the search, and an order's page with its actions. Start at {@code OrderPages}.
 *
 * <p>Uses: action, client, page, recording, shared
 */
@NullMarked
package dev.paysaga.console.order;

import org.jspecify.annotations.NullMarked;
