/** Measures throughput and latencies. Start at {@link dev.paysaga.chaos.bench.Bench}. */
@NullMarked
package dev.paysaga.chaos.bench;

import org.jspecify.annotations.NullMarked;
