package dev.paysaga.cli.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Counts the reasons for which requests were repeated. Thread-safe. */
public final class Repeats {

    /** No process has accepted the connection. */
    public static final String REFUSED = "connection refused";

    /** The connection was closed without an answer. */
    public static final String BROKEN = "connection broken";

    /** There was no answer in time. */
    public static final String TIMED_OUT = "timed out";

    /** The first part of a path, an id or name, and the rest without a query. */
    private static final Pattern PATH = Pattern.compile("(/v1/[^/?]+)(/[^/?]+)?([^?]*).*");

    /** By route: whether a request has ever got a final response. */
    private final Map<String, Boolean> routes = new ConcurrentHashMap<>();

    private final Map<String, Long> reasons = new ConcurrentHashMap<>();
    private final AtomicLong longest = new AtomicLong();

    void add(IOException noAnswer) {
        add(
                switch (noAnswer) {
                    case ConnectException refused -> REFUSED;
                    case HttpTimeoutException late -> TIMED_OUT;
                    default -> BROKEN;
                });
    }

    void add(String reason) {
        reasons.merge(reason, 1L, Long::sum);
    }

    void answered(String method, String path, Duration after) {
        routes.put(route(method, path), true);
        longest.accumulateAndGet(after.toNanos(), Math::max);
    }

    void gaveUp(String method, String path) {
        routes.putIfAbsent(route(method, path), false);
    }

    private static String route(String method, String path) {
        Matcher parts = PATH.matcher(path);
        return method + " "
                + (parts.matches() ? parts.group(1) + (parts.group(2) == null ? "" : "/{id}") + parts.group(3) : path);
    }

    /** The routes that were called and never gave a final response, such as {@code POST /v1/orders/{id}/cancel}. */
    public List<String> silentRoutes() {
        return routes.entrySet().stream()
                .filter(route -> !route.getValue())
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /**
     * The number of failed attempts by reason: {@link #REFUSED}, {@link #BROKEN}, {@link #TIMED_OUT}, or status and problem, such as
     * {@code 409 request-in-progress}.
     */
    public Map<String, Long> reasons() {
        return new TreeMap<>(reasons);
    }

    /** The longest time from the first attempt of a request to its answer. */
    public Duration longest() {
        return Duration.ofNanos(longest.get());
    }
}
