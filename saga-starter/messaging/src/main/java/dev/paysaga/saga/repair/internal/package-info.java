/**
 * Repairs events that Kafka has lost. {@code Gap} decides for a consumer, and {@code PublishedTopic} for a publisher. They exchange
 * messages in the {@code RepairTopic}. It implements the inbox's {@code Gaps} and the relay's {@code Resends}, and only configuration
 * classes refer to it. This package is not for applications, and may change in any release.
 */
@NullMarked
package dev.paysaga.saga.repair.internal;

import org.jspecify.annotations.NullMarked;
