/**
 * Sends the outbox to Kafka, read from PostgreSQL's write-ahead log by Debezium. A row passes through {@link OutboxReplicationConnection},
 * {@link RelayTerm} and {@link Publisher}. {@link OutboxRelay} elects the replica that runs them.
 */
@NullMarked
package dev.paysaga.saga.relay;

import org.jspecify.annotations.NullMarked;
