/** The command line, with a package for each feature. Start at {@link dev.paysaga.cli.Main}. */
@NullMarked
package dev.paysaga.cli;

import org.jspecify.annotations.NullMarked;
