/**
 * What Paysaga is compared with. Each runs in a process of its own. Start at {@link dev.paysaga.stack.bench.yardstick.Yardstick}.
 */
@NullMarked
package dev.paysaga.stack.bench.yardstick;

import org.jspecify.annotations.NullMarked;
