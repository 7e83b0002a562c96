/** Reserves a car for each trip, and releases it if the trip is canceled. */
@NullMarked
package dev.example.trips.car;

import org.jspecify.annotations.NullMarked;
