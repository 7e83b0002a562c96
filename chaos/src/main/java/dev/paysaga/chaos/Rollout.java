package dev.paysaga.chaos;

import dev.paysaga.chaos.verdict.ChaosResult;
import dev.paysaga.cli.restart.GracefulRestart;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The result of a rolling restart under load.
 *
 * @param result differences and broken answers
 * @param restarts in their order
 * @param repeats the reasons for which clients had to retry, with their numbers
 * @param longestAnswer the longest time from the first attempt of a request to its answer
 */
public record Rollout(
        ChaosResult result, List<GracefulRestart> restarts, Map<String, Long> repeats, Duration longestAnswer) {

    public Rollout {
        restarts = List.copyOf(restarts);
        repeats = Map.copyOf(repeats);
    }
}
