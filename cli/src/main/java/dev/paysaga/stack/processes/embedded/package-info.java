/**
 * The embedded stack: servers and services as processes of this machine. Start at {@link
 * dev.paysaga.stack.processes.embedded.Stack}.
 */
@NullMarked
package dev.paysaga.stack.processes.embedded;

import org.jspecify.annotations.NullMarked;
