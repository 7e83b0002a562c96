package dev.paysaga.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.testkit.Backlog.Move;
import dev.paysaga.testkit.Sagas.Coverage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class OrderSearchTest {

    private static final int SAGAS = Integer.getInteger("paysaga.sagas", 100);
    private static final int MOST_STATES = 200;

    @Test
    void the_search_runs_each_order_that_brute_force_finds() {
        int compared = 0;
        for (int seed = 0; seed < SAGAS; seed++) {
            int saga = seed;
            var expected = new HashSet<String>();
            if (!tryAll(saga, List.of(), expected, new HashSet<>())) {
                continue;
            }
            var found = new ArrayList<String>();

            Coverage coverage = OrderSearch.cover(() -> new RandomSaga(saga, found::add), 100_000, 1);

            assertThat(Set.copyOf(found)).as("saga %d", saga).isEqualTo(expected);
            // Only late deadlines make it repeat an order.
            if (found.stream().noneMatch(order -> order.contains("r!r!r!"))) {
                assertThat(coverage.orders()).as("saga %d", saga).isEqualTo(expected.size());
            }
            compared += expected.size() > 1 ? 1 : 0;
        }
        assertThat(compared).isGreaterThan(SAGAS / 5);
    }

    @Test
    void a_large_saga_is_sampled_and_the_seed_repeats_the_samples() {
        assertThat(sample(7)).hasSize(20).isEqualTo(sample(7)).isNotEqualTo(sample(8));
    }

    @Test
    void a_saga_that_changes_between_runs_is_not_called_complete() {
        var runs = new AtomicInteger();

        Coverage coverage = OrderSearch.cover(() -> new Burst(2 + runs.getAndIncrement() % 2, order -> {}), 10, 1);

        assertThat(coverage.complete()).isFalse();
        assertThat(coverage.summary()).contains("Sampled", "different effects");
    }

    @Test
    void a_saga_is_not_called_complete_if_a_deadline_was_held_back() {
        List<Coverage> all = IntStream.range(0, 100)
                .mapToObj(saga -> OrderSearch.cover(() -> new RandomSaga(saga, order -> {}), 20, 1))
                .filter(coverage -> coverage.summary().startsWith("Bounded"))
                .toList();

        assertThat(all).isNotEmpty().noneMatch(Coverage::complete);
    }

    private static List<String> sample(long seed) {
        var orders = new ArrayList<String>();
        Coverage coverage = OrderSearch.cover(() -> new Burst(6, orders::add), 10, seed);
        assertThat(coverage.complete()).isFalse();
        assertThat(coverage.summary()).contains("10 at random, with the seed " + seed, "too many orders");
        return orders;
    }

    /** Makes each possible move in each state. Returns false if the saga is too large. */
    private static boolean tryAll(int saga, List<Move> prefix, Set<String> outcomes, Set<String> states) {
        var run = new RandomSaga(saga, outcomes::add);
        prefix.forEach(run::make);
        if (!states.add(run.histories.toString())) {
            return true;
        }
        List<Move> possible = run.backlog().possible();
        if (possible.isEmpty()) {
            run.end();
        }
        return states.size() < MOST_STATES
                && possible.stream()
                        .allMatch(move -> tryAll(
                                saga,
                                Stream.concat(prefix.stream(), Stream.of(move)).toList(),
                                outcomes,
                                states));
    }

    /** Events with different keys for one application. */
    private record Burst(Backlog backlog, StringBuilder order, Consumer<String> ended) implements OrderSearch.Run {

        Burst(int events, Consumer<String> ended) {
            this(new Backlog(), new StringBuilder(), ended);
            for (int key = 0; key < events; key++) {
                backlog.publish("a", "topic", "key" + key, "E" + key, List.of("b"));
            }
        }

        @Override
        public void make(Move move) {
            order.append(move.type());
            backlog.handled(move);
        }

        @Override
        public void end() {
            ended.accept(order.toString());
        }
    }

    /** Each reaction is a random function of all that its application has handled. Types grow with their causes, which limits the depth. */
    private static final class RandomSaga implements OrderSearch.Run {

        private static final List<String> APPLICATIONS = List.of("a", "b", "c");

        private final int seed;
        private final Consumer<String> ended;
        private final Backlog backlog = new Backlog();
        private final Map<String, String> histories = new TreeMap<>();
        private final Map<String, Move> deadlines = new HashMap<>();

        RandomSaga(int seed, Consumer<String> ended) {
            this.seed = seed;
            this.ended = ended;
            var random = new SplittableRandom(seed);
            backlog.publish("a", "topic0", "key", "s", List.of("b", "c"));
            react("a", "", random);
        }

        @Override
        public Backlog backlog() {
            return backlog;
        }

        @Override
        public void make(Move move) {
            String application = move.application();
            String history = histories.merge(application, " " + move.type(), String::concat);
            var random = new SplittableRandom((application + history).hashCode() * 100_003L + seed);
            if (history.length() < 20 && random.nextInt(20) == 0) {
                backlog.stall(move);
                return;
            }
            backlog.handled(move);
            deadlines.remove(application, move);
            if (move.type().endsWith("!") && move.type().length() < 12) {
                schedule(application, move.type() + "r!");
            } else if (move.type().length() < 6 && history.split(" ").length < 4) {
                react(application, move.type(), random);
            }
        }

        private void react(String application, String cause, SplittableRandom random) {
            for (int index = 0; index < 2; index++) {
                if (random.nextInt(3) == 0) {
                    List<String> consumers = APPLICATIONS.stream()
                            .filter(any -> random.nextInt(5) < 2)
                            .toList();
                    backlog.publish(
                            application, "topic" + random.nextInt(2), "key", cause + application + index, consumers);
                }
            }
            switch (random.nextInt(24)) {
                case 0, 1 -> schedule(application, cause + application + "d");
                case 2 -> schedule(application, cause + application + "!");
                case 3, 4, 5, 6, 7, 8, 9, 10 -> cancel(application);
                default -> {}
            }
        }

        private void schedule(String application, String type) {
            cancel(application);
            deadlines.put(application, backlog.schedule(application, "topic0", "key", "name", type, Duration.ZERO));
        }

        private void cancel(String application) {
            if (deadlines.remove(application) instanceof Move deadline) {
                backlog.cancel(deadline);
            }
        }

        @Override
        public void end() {
            ended.accept(histories.toString());
        }
    }
}
