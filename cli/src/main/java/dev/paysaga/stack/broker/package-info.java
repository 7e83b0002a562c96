/**
 * The Kafka broker of the embedded stack. It is a separate process, and must not use the other packages. Start at {@link
 * dev.paysaga.stack.broker.BrokerMain}.
 */
@NullMarked
package dev.paysaga.stack.broker;

import org.jspecify.annotations.NullMarked;
