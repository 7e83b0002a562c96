package dev.paysaga.saga.outbox.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paysaga.saga.StorableText;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.Assert;

/**
 * The application's headers for the events of this thread, until its transaction ends. A record lists their names, so that a handler
 * passes on only these, and no credentials or type hints of another producer.
 */
public final class ContextHeaders {
    /** The header with the names, separated by commas. */
    private static final String NAMES = "paysaga_context";

    private static final int MOST = 32;
    private static final int MOST_BYTES = 4_096;
    private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9._-]{0,63}");

    /** Those of CloudEvents, this library, W3C trace context and Spring. */
    private static final Pattern RESERVED = Pattern.compile(
            "(?i)(ce[_-]|paysaga|kafka_|spring[_.]).*|content-?type|traceparent|tracestate|id|timestamp");

    private static final ThreadLocal<@Nullable Map<String, String>> CURRENT = new ThreadLocal<>();

    private ContextHeaders() {}

    public static Map<String, String> current() {
        Map<String, String> headers = CURRENT.get();
        return headers == null ? Map.of() : headers;
    }

    /** Without a transaction, it only checks the header. */
    public static void set(String name, @Nullable String value) {
        requireName(name);
        var headers = new HashMap<>(current());
        headers.compute(name, (same, old) -> value);
        replace(checked(headers));
    }

    /**
     * Continues the context of a received record, until the transaction ends.
     *
     * @throws IllegalArgumentException if the record lists a header that {@link #set} refuses
     */
    public static void inherit(Map<String, String> received) {
        String names = received.getOrDefault(NAMES, "");
        Assert.isTrue(names.length() <= MOST_BYTES, "The header " + NAMES + " is too long");
        var headers = new HashMap<String, String>();
        for (String name : names.split(",", -1)) {
            if (received.get(name.strip()) instanceof String value) {
                headers.put(name.strip(), value);
            }
        }
        if (!headers.equals(current())) {
            replace(checked(headers));
        }
    }

    /** Runs work with this context, also inside a longer transaction or without one. */
    public static void with(Map<String, String> context, Runnable work) {
        Map<String, String> before = current();
        Map<String, String> inner = checked(context);
        replace(inner);
        CURRENT.set(inner);
        try {
            work.run();
        } finally {
            CURRENT.set(before);
        }
    }

    /** The current context as Kafka headers. */
    public static Map<String, String> toSend() {
        Map<String, String> context = current();
        if (context.isEmpty()) {
            return context;
        }
        var headers = new HashMap<>(context);
        headers.put(NAMES, String.join(",", new TreeSet<>(context.keySet())));
        return headers;
    }

    private static void replace(Map<String, String> headers) {
        if (!TransactionSynchronizationManager.isSynchronizationActive()) {
            return;
        }
        if (TransactionSynchronizationManager.getSynchronizations().stream().noneMatch(Restore.class::isInstance)) {
            TransactionSynchronizationManager.registerSynchronization(new Restore(current()));
        }
        CURRENT.set(headers);
    }

    private record Restore(Map<String, String> before) implements TransactionSynchronization {
        @Override
        public void afterCompletion(int status) {
            CURRENT.set(before);
        }
    }

    private static Map<String, String> checked(Map<String, String> headers) {
        Assert.isTrue(headers.size() <= MOST, "An event can have at most " + MOST + " headers of the application");
        long size = 0;
        for (var header : headers.entrySet()) {
            requireName(header.getKey());
            byte[] value = header.getValue().getBytes(UTF_8);
            size += header.getKey().length() + value.length;
            Assert.isTrue(size <= MOST_BYTES, "The application's headers can have at most " + MOST_BYTES + " bytes");
            Assert.isTrue(
                    StorableText.lossless(value).equals(header.getValue()),
                    () -> "The header " + header.getKey()
                            + " must be valid text without U+0000, and not begin with base64:");
        }
        return Map.copyOf(headers);
    }

    private static void requireName(String name) {
        Assert.isTrue(
                NAME.matcher(name).matches(),
                "A header's name is an ASCII letter, followed by up to 63 letters, digits, '.', '_' or '-'");
        Assert.isTrue(!RESERVED.matcher(name).matches(), () -> "The header " + name + " is reserved");
    }
}
