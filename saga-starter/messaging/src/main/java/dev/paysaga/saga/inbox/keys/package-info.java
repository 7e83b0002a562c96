/**
 * Runs the events of {@link dev.paysaga.saga.inbox.EventHandler} methods concurrently, each key in its order. Start at {@link
 * dev.paysaga.saga.inbox.keys.HandlerThreads}.
 */
@NullMarked
package dev.paysaga.saga.inbox.keys;

import org.jspecify.annotations.NullMarked;
