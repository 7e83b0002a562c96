/**
 * The page of merchants' API keys.
 *
 * <p>Uses: action, client, page
 */
@NullMarked
package dev.paysaga.console.keys;

import org.jspecify.annotations.NullMarked;
