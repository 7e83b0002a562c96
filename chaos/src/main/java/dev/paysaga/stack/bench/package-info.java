/** Measures throughput and latencies. Start at {@link dev.paysaga.stack.bench.Bench}. */
@NullMarked
package dev.paysaga.stack.bench;

import org.jspecify.annotations.NullMarked;
