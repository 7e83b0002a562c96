/** Events that an application schedules for itself. Start at {@link Deadlines}. */
@NullMarked
package dev.paysaga.saga.deadline;

import org.jspecify.annotations.NullMarked;
