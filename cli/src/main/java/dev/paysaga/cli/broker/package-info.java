/**
 * The Kafka broker of the embedded stack. It is a separate process, and must not use the other packages. Start at {@link
 * dev.paysaga.cli.broker.BrokerMain}.
 */
@NullMarked
package dev.paysaga.cli.broker;

import org.jspecify.annotations.NullMarked;
