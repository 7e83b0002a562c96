/**
 * What all commands share: the base class, options and output. Start at {@link dev.paysaga.stack.cli.PaysagaCommand}.
 *
 * <p>Uses: client, processes
 */
@NullMarked
package dev.paysaga.stack.cli;

import org.jspecify.annotations.NullMarked;
