package dev.paysaga.chaos.clients;

import dev.paysaga.cli.client.Answer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/** The answers that clients received, and the requests without an answer. Thread-safe. */
public final class Promises {

    private final Queue<Promise> given = new ConcurrentLinkedQueue<>();
    private final Map<String, Instant> requested = new ConcurrentHashMap<>();
    private final Set<String> unanswered = ConcurrentHashMap.newKeySet();
    private final Queue<Unexpected> unexpected = new ConcurrentLinkedQueue<>();

    /**
     * A wrong answer.
     *
     * @param subject the order id, {@link Promise.Terms#key order number} or account that the request named; empty if unknown
     */
    public record Unexpected(Answer answer, String subject) {}

    public void add(Promise promise) {
        given.add(promise);
    }

    void requested(String key) {
        requested.putIfAbsent(key, Instant.now());
    }

    /** When each order was first requested, by its {@link Promise.Terms#key key}. */
    public Map<String, Instant> requested() {
        return Map.copyOf(requested);
    }

    /** Records a request without an answer: the order may exist or not. */
    public void unanswered(String key) {
        unanswered.add(key);
    }

    /** Records a wrong answer, such as a 400 for a valid order. */
    public void unexpected(Answer answer) {
        unexpected(answer, answer.text("orderId"));
    }

    /** Records a wrong answer to a request about this order or account. */
    public void unexpected(Answer answer, String subject) {
        unexpected.add(new Unexpected(answer, subject));
    }

    public List<Promise> given() {
        return new ArrayList<>(given);
    }

    public Set<String> unanswered() {
        return Set.copyOf(unanswered);
    }

    /** All wrong answers. */
    public List<Unexpected> unexpected() {
        return List.copyOf(unexpected);
    }
}
