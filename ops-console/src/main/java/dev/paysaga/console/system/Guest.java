package dev.paysaga.console.system;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * A service of the user's own that the console has found.
 *
 * @param respondedAt the last time at which it reported its health
 */
public record Guest(Instance instance, Instant respondedAt) {

    /** A crashed service looks like a removed one. So the console mentions it for a while, without an alarm. */
    private static final Duration REMEMBERED = Duration.ofHours(1);

    public String name() {
        return instance.service();
    }

    public boolean isStopped() {
        return !instance.mayRun();
    }

    boolean isForgotten(Instant now) {
        return isStopped() && respondedAt.plus(REMEMBERED).isBefore(now);
    }

    /** What its health reports as failing. A lane retries an event for some time before the health is down. */
    public List<String> troubles() {
        if (instance.status() == Instance.Status.DOWN) {
            return List.of();
        }
        List<String> lanes = instance.lanes().entrySet().stream()
                .filter(lane -> !List.of("listening", "not yet listening").contains(lane.getValue()))
                .map(lane -> lane.getKey() + " lane: " + lane.getValue())
                .toList();
        // The component "listening" has no reason of its own if a lane has one.
        return Stream.concat(
                        lanes.stream(),
                        instance.problems().stream().filter(problem -> lanes.isEmpty() || !problem.equals("listening")))
                .toList();
    }
}
