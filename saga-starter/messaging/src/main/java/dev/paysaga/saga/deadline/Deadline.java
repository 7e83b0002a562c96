package dev.paysaga.saga.deadline;

import java.time.Duration;

/**
 * A scheduled event. Topic, key and name identify it.
 *
 * @param after the time that it was scheduled with
 */
public record Deadline(String topic, String key, String name, Duration after) {}
