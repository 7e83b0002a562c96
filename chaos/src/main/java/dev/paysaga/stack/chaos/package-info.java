/** Load with faults, and a check of the result. Start at {@link dev.paysaga.stack.chaos.Chaos}. */
@NullMarked
package dev.paysaga.stack.chaos;

import org.jspecify.annotations.NullMarked;
