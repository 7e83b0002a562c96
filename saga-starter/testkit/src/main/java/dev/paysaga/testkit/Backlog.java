package dev.paysaga.testkit;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The events and deadlines that applications have yet to handle, and the rules for which of them can come next. */
final class Backlog {

    /** A deadline that schedules itself again could otherwise delay an event forever. */
    static final int MOST_EARLY_FIRINGS = 3;

    enum Kind {
        EVENT,
        DEADLINE,
        /** Fires only when nothing else can happen. */
        LATE_DEADLINE
    }

    /**
     * An application handles an event or a deadline. It has no key, because ids may differ between two runs of the same order.
     *
     * @param number of the event or deadline, counted within the run
     * @param behind the numbers of those that the application must handle first, if it handles them at all
     */
    record Move(String application, String type, Kind kind, int number, BitSet behind) {

        boolean waitsFor(Move other) {
            return application.equals(other.application) && behind.get(other.number);
        }
    }

    private record Stream(String application, String topic, String key) {}

    private record Named(Stream stream, String name) {}

    private record Scheduled(Named named, Duration after) {}

    private final List<Move> pending = new ArrayList<>();
    private final Set<Move> stalled = new HashSet<>();
    private final Map<Move, Stream> streams = new HashMap<>();
    private final Map<Move, Scheduled> deadlines = new HashMap<>();
    private final Map<Named, Integer> firings = new HashMap<>();
    private final Map<String, BitSet> published = new HashMap<>();

    /** The events that come before the next one that an application publishes with this topic and key. */
    private final Map<Stream, BitSet> earlier = new HashMap<>();

    private int next;
    private boolean withheldDeadline;

    /** Returns the event's number. */
    int publish(String producer, String topic, String key, String type, Collection<String> consumers) {
        int number = next++;
        BitSet before = earlier(new Stream(producer, topic, key));
        for (String consumer : consumers) {
            var move = new Move(consumer, type, Kind.EVENT, number, (BitSet) before.clone());
            pending.add(move);
            streams.put(move, new Stream(consumer, topic, key));
        }
        before.set(number);
        publishedBy(producer).set(number);
        return number;
    }

    /** A deadline waits for the events that its application has published, and for those deadlines of its key that are due first. */
    Move schedule(String application, String topic, String key, String name, String type, Duration after) {
        var stream = new Stream(application, topic, key);
        var behind = (BitSet) publishedBy(application).clone();
        deadlines.forEach((move, other) -> {
            if (other.named.stream.equals(stream) && other.after.compareTo(after) <= 0) {
                behind.set(move.number);
            }
        });
        var named = new Named(stream, name);
        Kind kind = firings.getOrDefault(named, 0) < MOST_EARLY_FIRINGS ? Kind.DEADLINE : Kind.LATE_DEADLINE;
        var move = new Move(application, type, kind, next++, behind);
        pending.add(move);
        deadlines.put(move, new Scheduled(named, after));
        return move;
    }

    void cancel(Move deadline) {
        pending.remove(deadline);
        deadlines.remove(deadline);
    }

    void handled(Move move) {
        pending.remove(move);
        stalled.removeIf(other -> other.application.equals(move.application));
        if (deadlines.remove(move) instanceof Scheduled deadline) {
            firings.merge(deadline.named, 1, Integer::sum);
        }
        if (streams.remove(move) instanceof Stream stream) {
            earlier(stream).or(move.behind);
            earlier(stream).set(move.number);
        }
    }

    /** The handler has failed temporarily. The move is possible again once its application has handled something else. */
    void stall(Move move) {
        stalled.add(move);
    }

    List<Move> pending() {
        return List.copyOf(pending);
    }

    /** The events come first, the oldest first. */
    List<Move> possible() {
        List<Move> free = pending.stream()
                .filter(move -> !stalled.contains(move) && pending.stream().noneMatch(move::waitsFor))
                .sorted(Comparator.comparing(Move::kind))
                .toList();
        List<Move> early =
                free.stream().filter(move -> move.kind != Kind.LATE_DEADLINE).toList();
        if (early.isEmpty()) {
            return free;
        }
        withheldDeadline |= early.size() < free.size();
        return early;
    }

    /** Whether {@link #MOST_EARLY_FIRINGS} has ruled out a move. */
    boolean hasWithheldDeadline() {
        return withheldDeadline;
    }

    private BitSet earlier(Stream stream) {
        return earlier.computeIfAbsent(stream, any -> new BitSet());
    }

    private BitSet publishedBy(String application) {
        return published.computeIfAbsent(application, any -> new BitSet());
    }
}
