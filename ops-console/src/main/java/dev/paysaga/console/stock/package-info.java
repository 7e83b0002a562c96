/**
 * The page that lists, receives and corrects stock.
 *
 * <p>Uses: action, client, page
 */
@NullMarked
package dev.paysaga.console.stock;

import org.jspecify.annotations.NullMarked;
