/**
 * Commands that create, list and revoke merchants' API keys.
 *
 * <p>Uses: cli, client, processes
 */
@NullMarked
package dev.paysaga.stack.keys;

import org.jspecify.annotations.NullMarked;
