/** The HTML page of a run. */
@NullMarked
package dev.paysaga.stack.chaos.page;

import org.jspecify.annotations.NullMarked;
