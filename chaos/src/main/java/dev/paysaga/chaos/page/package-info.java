/** The HTML page of a run. */
@NullMarked
package dev.paysaga.chaos.page;

import org.jspecify.annotations.NullMarked;
