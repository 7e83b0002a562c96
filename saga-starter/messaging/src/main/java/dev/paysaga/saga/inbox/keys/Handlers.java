package dev.paysaga.saga.inbox.keys;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * What the consumers need of a service's {@link dev.paysaga.saga.inbox.EventHandler} methods.
 *
 * @param hanging describes those that have ignored their interrupt, and have not returned yet
 */
public record Handlers(Set<String> topics, HandlerThreads threads, Supplier<List<String>> hanging) {}
