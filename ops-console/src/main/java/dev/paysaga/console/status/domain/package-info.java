/** Decides when the installation needs an operator's attention. */
@NullMarked
package dev.paysaga.console.status.domain;

import org.jspecify.annotations.NullMarked;
