package ${package};

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A carrier's API that books one parcel per idempotency key, and a new one for each request without a key. */
final class FakeCarrier implements AutoCloseable {

    /** By key. */
    final Map<String, String> parcels = new ConcurrentHashMap<>();

    /** The key of each request. */
    final List<String> requests = new CopyOnWriteArrayList<>();

    final Set<String> refused = ConcurrentHashMap.newKeySet();
    final Set<String> unanswered = ConcurrentHashMap.newKeySet();

    /** So many further requests get 503. */
    final AtomicInteger unavailableFor = new AtomicInteger();

    /** How long a booking takes. */
    volatile int seconds;

    private final HttpServer server;

    FakeCarrier() {
        try {
            server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", this::book);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void book(HttpExchange call) {
        String key = Objects.requireNonNullElse(call.getRequestHeaders().getFirst("Idempotency-Key"), "none-" + UUID.randomUUID());
        requests.add(key);
        if (unavailableFor.getAndDecrement() > 0) {
            respond(call, 503, "Try again later");
        } else if (refused.contains(key)) {
            respond(call, 422, "Unknown address");
        } else if (!unanswered.contains(key)) {
            String parcel = parcels.computeIfAbsent(key, any -> "P-" + UUID.randomUUID());
            CompletableFuture.delayedExecutor(seconds, TimeUnit.SECONDS).execute(() -> respond(call, 201, parcel));
        }
    }

    private static void respond(HttpExchange call, int status, String text) {
        try (call) {
            call.sendResponseHeaders(status, 0);
            call.getResponseBody().write(text.getBytes(UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
