package ${package};

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** A carrier's API that books one parcel per idempotency key, and a new one for each request without a key. */
final class FakeCarrier implements AutoCloseable {

    /** By key. */
    final Map<String, String> parcels = new ConcurrentHashMap<>();

    final Set<String> refused = ConcurrentHashMap.newKeySet();
    final Set<String> unanswered = ConcurrentHashMap.newKeySet();

    /** So many further requests get 503. */
    final AtomicInteger unavailableFor = new AtomicInteger();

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

    private void book(HttpExchange call) throws IOException {
        String key = Objects.requireNonNullElse(call.getRequestHeaders().getFirst("Idempotency-Key"), "none-" + UUID.randomUUID());
        if (unavailableFor.getAndDecrement() > 0) {
            respond(call, 503, "Try again later");
        } else if (refused.contains(key)) {
            respond(call, 422, "Unknown address");
        } else if (!unanswered.contains(key)) {
            respond(call, 201, parcels.computeIfAbsent(key, any -> "P-" + UUID.randomUUID()));
        }
    }

    private static void respond(HttpExchange call, int status, String text) throws IOException {
        try (call) {
            call.sendResponseHeaders(status, 0);
            call.getResponseBody().write(text.getBytes(UTF_8));
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
