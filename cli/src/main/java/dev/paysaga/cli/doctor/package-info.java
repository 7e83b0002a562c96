/**
 * The command {@code doctor}, which checks an installation and says what to repair. Start at {@code Checks}.
 *
 * <p>Uses: client, command, processes
 */
@NullMarked
package dev.paysaga.cli.doctor;

import org.jspecify.annotations.NullMarked;
