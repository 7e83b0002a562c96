package dev.paysaga.cli.restart;

import java.time.Duration;

/**
 * The change of the relaying replica while one stops, observed in the database. Both times start with the request to stop.
 *
 * @param released when the lock of the leader was free
 * @param taken when another replica read the replication slot
 */
public record HandOver(Duration released, Duration taken) {}
