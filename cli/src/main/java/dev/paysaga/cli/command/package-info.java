/**
 * What all commands share: the base class, options and output. Start at {@link dev.paysaga.cli.command.PaysagaCommand}.
 *
 * <p>Uses: client, processes
 */
@NullMarked
package dev.paysaga.cli.command;

import org.jspecify.annotations.NullMarked;
