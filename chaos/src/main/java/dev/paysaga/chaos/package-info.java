/** Load with faults, and a check of the result. Start at {@link dev.paysaga.chaos.Chaos}. */
@NullMarked
package dev.paysaga.chaos;

import org.jspecify.annotations.NullMarked;
