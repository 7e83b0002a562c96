/**
 * Confirms, sends and logs operators' actions, singly or in batches. Start at {@code ActionFlow}.
 *
 * <p>Uses: client, page, signin
 *
 * <p>Owns: actions
 */
@NullMarked
package dev.paysaga.console.action;

import org.jspecify.annotations.NullMarked;
