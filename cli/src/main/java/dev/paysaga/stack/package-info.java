/** The command line, with a package for each feature. Start at {@link dev.paysaga.stack.Main}. */
@NullMarked
package dev.paysaga.stack;

import org.jspecify.annotations.NullMarked;
