/** Runs the example without Docker. None of this is needed in production. */
@NullMarked
package dev.example.trips.local;

import org.jspecify.annotations.NullMarked;
