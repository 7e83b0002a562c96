/** Reserves a room for each trip, and releases it if the trip is canceled. */
@NullMarked
package dev.example.trips.hotel;

import org.jspecify.annotations.NullMarked;
