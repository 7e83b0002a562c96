package dev.paysaga.testkit;

import dev.paysaga.testkit.Backlog.Kind;
import dev.paysaga.testkit.Backlog.Move;
import dev.paysaga.testkit.Sagas.Coverage;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Runs a saga once for each order of its moves. Moves of different applications commute, because each has its own database. So two
 * orders count as one if each application sees the same sequence in both.
 *
 * <p>This is dynamic partial-order reduction with sleep sets (Flanagan and Godefroid, 2005). It does not merge equal states: it could not
 * see a stand-in's state, or tell which ids and timestamps matter.
 */
final class OrderSearch {

    /** A saga, from its stimulus on. */
    interface Run {
        Backlog backlog();

        void make(Move move);

        /** Checks the outcome, when no move is possible. */
        void end();
    }

    private final Supplier<Run> start;
    private final List<Choice> path = new ArrayList<>();

    private int orders;
    private boolean withheldDeadline;

    private OrderSearch(Supplier<Run> start) {
        this.start = start;
    }

    /** @param most runs of the systematic search, and as many samples if those are too few */
    static Coverage cover(Supplier<Run> start, int most, long seed) {
        var search = new OrderSearch(start);
        for (int runs = 0; runs < most; runs++) {
            if (!search.runNextOrder()) {
                return search.sample("The same order had different effects in two runs", most, seed);
            }
            if (!search.backtrack()) {
                return search.exhausted();
            }
        }
        return search.sample("The saga has too many orders", most, seed);
    }

    private Coverage exhausted() {
        return withheldDeadline
                ? new Coverage(
                        false,
                        orders,
                        "Bounded: ran the %d orders in which no deadline fires early more than %d times."
                                .formatted(orders, Backlog.MOST_EARLY_FIRINGS))
                : new Coverage(
                        true,
                        orders,
                        orders == 1 ? "Complete: ran the only order." : "Complete: ran all " + orders + " orders.");
    }

    /** Each move keeps a random priority. A new draw at each step would almost never delay an event for long. */
    private Coverage sample(String reason, int samples, long seed) {
        var random = new Random(seed);
        for (int sample = 0; sample < samples; sample++) {
            Run run = start.get();
            var priorities = new HashMap<Move, Integer>();
            for (List<Move> moves; !(moves = run.backlog().possible()).isEmpty(); ) {
                moves.forEach(move -> priorities.computeIfAbsent(move, any -> random.nextInt()));
                run.make(Collections.min(moves, Comparator.comparingInt(move -> priorities.getOrDefault(move, 0))));
            }
            run.end();
        }
        return new Coverage(
                false,
                orders + samples,
                "Sampled: ran %d orders systematically and %d at random, with the seed %d. %s."
                        .formatted(orders, samples, seed, reason));
    }

    /** Follows the path and extends it. Returns false if the saga offers other moves than on the path's earlier runs. */
    private boolean runNextOrder() {
        Run run = start.get();
        Backlog backlog = run.backlog();
        // The steps that led to a pending move, and to the present state of an application.
        var causes = new HashMap<Move, BitSet>();
        var histories = new HashMap<String, BitSet>();
        backlog.pending().forEach(move -> causes.put(move, new BitSet()));

        for (int step = 0; ; step++) {
            List<Move> possible = backlog.possible();
            withheldDeadline |= backlog.hasWithheldDeadline();
            if (step < path.size()) {
                if (!path.get(step).pending.equals(backlog.pending())
                        || !path.get(step).possible.equals(possible)) {
                    return false;
                }
            } else if (possible.isEmpty()) {
                run.end();
                orders++;
                return true;
            } else {
                var choice = new Choice(
                        backlog.pending(),
                        possible,
                        step == 0 ? Set.of() : path.getLast().stillCovered());
                if (!choice.begin()) {
                    return true;
                }
                path.add(choice);
            }

            Move move = path.get(step).current();
            run.make(move);
            BitSet history = histories.computeIfAbsent(move.application(), any -> new BitSet());
            history.or(Objects.requireNonNull(causes.get(move)));
            history.set(move.kind() == Kind.LATE_DEADLINE ? 0 : step, step + 1);
            for (Move added : backlog.pending()) {
                if (causes.putIfAbsent(added, (BitSet) history.clone()) == null) {
                    planOvertaking(added, history, step);
                }
            }
        }
    }

    /** A new move could have come before each earlier step of its application that is not among its causes. Those must go first then. */
    private void planOvertaking(Move added, BitSet causes, int now) {
        for (int step = causes.nextClearBit(0); step < now; step = causes.nextClearBit(step + 1)) {
            Choice choice = path.get(step);
            if (choice.current().application().equals(added.application())
                    && choice.pending.stream().noneMatch(added::waitsFor)) {
                choice.plan(path.get(causes.nextSetBit(step)).current());
            }
        }
    }

    private boolean backtrack() {
        while (!path.isEmpty() && !path.getLast().advance()) {
            path.removeLast();
        }
        return !path.isEmpty();
    }

    /** One step of the path, with the moves that have been made there, or are yet to be made. */
    private static final class Choice {

        final List<Move> pending;
        final List<Move> possible;

        /** Every order that continues with one of these has been run: the sleep set. */
        private final Set<Move> covered;

        /** The first one is the current move. */
        private final LinkedHashSet<Move> planned = new LinkedHashSet<>();

        Choice(List<Move> pending, List<Move> possible, Set<Move> covered) {
            this.pending = pending;
            this.possible = possible;
            this.covered = new HashSet<>(covered);
        }

        boolean begin() {
            possible.stream()
                    .filter(move -> !covered.contains(move))
                    .findFirst()
                    .ifPresent(this::plan);
            return !planned.isEmpty();
        }

        /** Plans all that the move's application could do here. Late deadlines do not commute, so they are all planned. */
        void plan(Move like) {
            possible.stream()
                    .filter(move -> move.application().equals(like.application()) || move.kind() == Kind.LATE_DEADLINE)
                    .filter(move -> !covered.contains(move))
                    .forEach(planned::add);
        }

        Move current() {
            return planned.getFirst();
        }

        boolean advance() {
            covered.add(planned.removeFirst());
            return !planned.isEmpty();
        }

        /** After the current move. */
        Set<Move> stillCovered() {
            var still = new HashSet<>(covered);
            still.removeIf(
                    move -> move.application().equals(current().application()) || move.kind() == Kind.LATE_DEADLINE);
            return still;
        }
    }
}
