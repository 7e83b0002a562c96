/** The system in containers. Start at {@link dev.paysaga.stack.processes.compose.ComposeSystem}. */
@NullMarked
package dev.paysaga.stack.processes.compose;

import org.jspecify.annotations.NullMarked;
