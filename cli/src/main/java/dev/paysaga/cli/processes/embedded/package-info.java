/**
 * The embedded stack: servers and services as processes of this machine. Start at {@link
 * dev.paysaga.cli.processes.embedded.Stack}.
 */
@NullMarked
package dev.paysaga.cli.processes.embedded;

import org.jspecify.annotations.NullMarked;
