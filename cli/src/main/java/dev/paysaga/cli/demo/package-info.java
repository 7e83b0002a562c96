/**
 * The commands {@code demo} and {@code traffic}, the demo's scenarios, and the event lines of {@code docker compose up}. Start at {@link dev.paysaga.cli.demo.DemoCommand}.
 *
 * <p>Uses: client, command, control, events, finance, hooks, processes, reconcile
 */
@NullMarked
package dev.paysaga.cli.demo;

import org.jspecify.annotations.NullMarked;
