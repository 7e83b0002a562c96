/** Holds orders at each step of the saga, and kills the service there. */
@NullMarked
package dev.paysaga.chaos.steps;

import org.jspecify.annotations.NullMarked;
