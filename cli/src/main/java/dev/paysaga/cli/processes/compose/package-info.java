/** The system in containers. Start at {@link dev.paysaga.cli.processes.compose.ComposeSystem}. */
@NullMarked
package dev.paysaga.cli.processes.compose;

import org.jspecify.annotations.NullMarked;
