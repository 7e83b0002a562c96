/**
 * Causes faults of processes, connections, topics and clocks. Start at {@link
 * dev.paysaga.stack.chaos.faults.FaultInjector}.
 */
@NullMarked
package dev.paysaga.stack.chaos.faults;

import org.jspecify.annotations.NullMarked;
