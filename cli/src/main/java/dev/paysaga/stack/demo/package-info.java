/**
 * The commands {@code demo} and {@code traffic}, the demo's scenarios, and the event lines of {@code docker compose up}. Start at {@link dev.paysaga.stack.demo.DemoCommand}.
 *
 * <p>Uses: cli, client, control, events, finance, hooks, processes, reconcile
 */
@NullMarked
package dev.paysaga.stack.demo;

import org.jspecify.annotations.NullMarked;
