package dev.paysaga.cli.processes;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How a process ended after a request to stop.
 *
 * @param took the time from the request to the end of the process
 * @param graceful whether it ended by itself; otherwise it did not end in time and was killed
 * @param exitCode 128 + 15 for a JVM that ended after SIGTERM; null if unknown, as for a process that another command has started
 */
public record StopResult(
        Duration took, boolean graceful, @Nullable Integer exitCode) {}
