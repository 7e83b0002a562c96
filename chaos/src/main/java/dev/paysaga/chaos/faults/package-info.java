/**
 * Causes faults of processes, connections, topics and clocks. Start at {@link
 * dev.paysaga.chaos.faults.FaultInjector}.
 */
@NullMarked
package dev.paysaga.chaos.faults;

import org.jspecify.annotations.NullMarked;
