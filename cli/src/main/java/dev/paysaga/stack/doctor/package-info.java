/**
 * The command {@code doctor}, which checks an installation and says what to repair. Start at {@code Checks}.
 *
 * <p>Uses: cli, client, processes
 */
@NullMarked
package dev.paysaga.stack.doctor;

import org.jspecify.annotations.NullMarked;
