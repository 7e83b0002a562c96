/**
 * Commands that create, list and revoke merchants' API keys.
 *
 * <p>Uses: client, command, processes
 */
@NullMarked
package dev.paysaga.cli.keys;

import org.jspecify.annotations.NullMarked;
