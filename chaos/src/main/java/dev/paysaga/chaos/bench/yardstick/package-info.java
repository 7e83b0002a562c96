/**
 * What Paysaga is compared with. Each runs in a process of its own. Start at {@link dev.paysaga.chaos.bench.yardstick.Yardstick}.
 */
@NullMarked
package dev.paysaga.chaos.bench.yardstick;

import org.jspecify.annotations.NullMarked;
