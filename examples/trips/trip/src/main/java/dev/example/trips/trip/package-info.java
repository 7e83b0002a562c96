/** Takes requests for trips, and decides their outcome. */
@NullMarked
package dev.example.trips.trip;

import org.jspecify.annotations.NullMarked;
