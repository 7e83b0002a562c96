package dev.paysaga.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.failsafe.Failsafe;
import dev.failsafe.FailsafeException;
import dev.failsafe.RetryPolicy;
import dev.paysaga.cli.processes.PaymentSystem;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** HTTP client for the services. Thread-safe. */
public final class Services {

    /** Longer than the restart of a process takes. */
    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(15);

    /**
     * The number of concurrent requests for new orders; the others have a limit of their own, so that a cancellation does not wait for new
     * orders. Further requests wait here, as in the connection pool of a merchant's server. Without a limit, this machine would spend its
     * processor time on refusing requests.
     */
    private static final int NEW_ORDERS = 40;

    private static final int OTHERS = 40;

    private static final ObjectMapper JSON = new ObjectMapper();

    private final PaymentSystem system;
    private final Map<String, Integer> replicas;
    private final AtomicLong turn = new AtomicLong();
    private final Repeats repeats = new Repeats();
    private final Map<String, Semaphore> pools = new ConcurrentHashMap<>();
    private final HttpClient http =
            Http.client().connectTimeout(Duration.ofSeconds(2)).build();

    public Services(PaymentSystem system) {
        this(system, Map.of());
    }

    /**
     * Sends requests to all replicas in turn, like a load balancer without health checks.
     *
     * @param replicas number of replicas by service; 1 for services that are not listed
     */
    public Services(PaymentSystem system, Map<String, Integer> replicas) {
        this.system = system;
        this.replicas = Map.copyOf(replicas);
    }

    /** The reasons for repeated requests. */
    public Repeats repeats() {
        return repeats;
    }

    /** A merchant with a token. It need not exist yet. */
    public Merchant merchant(String merchantId) {
        return new Merchant(this, merchantId, token(merchantId, Merchant.SCOPES));
    }

    /** A token of the local stack. */
    public String token(@Nullable String merchantId, List<String> scopes) {
        return system.secrets().token(merchantId == null ? "operator" : merchantId, merchantId, scopes);
    }

    /** The IPv4 address at which this program receives webhooks. */
    public String webhookHost() {
        return system.webhookHost();
    }

    /** Sends it to the next replica that accepts the connection. */
    private Answer send(HttpRequest.Builder request, String service, String path) throws IOException {
        int count = Math.max(1, replicas.getOrDefault(service, 1));
        long first = turn.getAndIncrement();
        for (int tried = 0; ; tried++) {
            long number = 1 + (first + tried) % count;
            URI replica = address(number == 1 ? service : service + "#" + number);
            try {
                return Answer.of(
                        Http.send(http, request.uri(replica.resolve(path)), HttpResponse.BodyHandlers.ofString()));
            } catch (ConnectException refused) {
                if (tried + 1 == count) {
                    throw refused;
                }
            }
        }
    }

    /** Base address of a service, such as {@code order}, or of one of its replicas, such as {@code order#2}. */
    public URI address(String service) {
        return system.ports().url(service);
    }

    /**
     * Sends a request once.
     *
     * @param body JSON text; null sends none
     * @param key the Idempotency-Key; null sends none
     * @throws IOException if there is no answer
     */
    public Answer attempt(
            String service, String method, String path, @Nullable String body, String token, @Nullable String key)
            throws IOException {
        return send(request(method, body, token, key), service, path);
    }

    private static HttpRequest.Builder request(
            String method, @Nullable String body, String token, @Nullable String key) {
        HttpRequest.Builder request = HttpRequest.newBuilder()
                .timeout(ATTEMPT_TIMEOUT)
                .header("Authorization", "Bearer " + token)
                .method(
                        method,
                        body == null ? HttpRequest.BodyPublishers.noBody() : HttpRequest.BodyPublishers.ofString(body));
        if (body != null) {
            request.header("Content-Type", "application/json");
        }
        if (key != null) {
            request.header("Idempotency-Key", key);
        }
        return request;
    }

    /**
     * Sends a POST, and repeats it with the same key until there is a final answer: no 5xx, no 429, no "request in progress".
     *
     * @throws NoResponse if there is none in time
     */
    public Answer post(String service, String path, String body, String token) {
        return post(service, path, body, token, UUID.randomUUID().toString());
    }

    /** As {@link #post}, with this key. */
    public Answer post(String service, String path, String body, String token, String key) {
        return post(service, path, body, token, key, Map.of());
    }

    /** As {@link #post}, with this key and additional headers. */
    public Answer post(
            String service, String path, String body, String token, String key, Map<String, String> headers) {
        HttpRequest.Builder request = request("POST", body, token, key);
        headers.forEach(request::header);
        return untilAnswered(service, "POST", path, request);
    }

    /** Sends a GET, and repeats it until there is a final answer. */
    public Answer get(String service, String path, String token) {
        return untilAnswered(service, "GET", path, request("GET", null, token, null));
    }

    private Answer untilAnswered(String service, String method, String path, HttpRequest.Builder request) {
        long begin = System.nanoTime();
        Semaphore pool = pool(service, method.equals("POST") && path.equals("/v1/orders"));
        var failures = new Failures();
        // Pauses double from 50-100 ms to 2-4 s. They are random, so that clients that were refused together do not
        // retry together.
        RetryPolicy<Answer> policy = RetryPolicy.<Answer>builder()
                .handle(IOException.class)
                .handleResultIf(Services::isTemporary)
                .withBackoff(Duration.ofMillis(75), Duration.ofSeconds(3))
                .withJitter(1.0 / 3)
                .withMaxRetries(-1)
                .onFailedAttempt(attempt -> failures.add(attempt.getLastResult(), attempt.getLastException()))
                .abortIf((answer, failure) -> System.nanoTime() - begin >= TIMEOUT.toNanos())
                .build();
        try {
            if (pool.tryAcquire(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)) {
                try {
                    Answer answer = Failsafe.with(policy).get(() -> send(request, service, path));
                    if (!isTemporary(answer)) {
                        repeats.answered(method, path, Duration.ofNanos(System.nanoTime() - begin));
                        return answer;
                    }
                } finally {
                    pool.release();
                }
            }
        } catch (FailsafeException e) {
            // The last attempt had no response, or the pause was interrupted.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        repeats.gaveUp(method, path);
        throw new NoResponse(
                method + " " + path + " of " + service + " had no response within " + TIMEOUT.toSeconds()
                        + " s; the last attempt: " + failures.last,
                Duration.ofNanos(failures.serverErrorNanos));
    }

    /** The failed attempts of one request. */
    private final class Failures {
        private String last = "none";
        private @Nullable Long firstServerError;
        private long serverErrorNanos;

        void add(@Nullable Answer answer, @Nullable Throwable failure) {
            if (answer != null) {
                repeats.add((answer.status() + " " + answer.problem()).strip());
            } else if (failure instanceof IOException noAnswer) {
                repeats.add(noAnswer);
            }
            last = String.valueOf(answer == null ? failure : answer);
            long now = System.nanoTime();
            firstServerError =
                    answer != null && answer.status() == 500 ? Objects.requireNonNullElse(firstServerError, now) : null;
            serverErrorNanos = firstServerError == null ? 0 : now - firstServerError;
        }
    }

    private Semaphore pool(String service, boolean newOrder) {
        return pools.computeIfAbsent(
                newOrder ? service + ", new orders" : service,
                name -> new Semaphore(newOrder ? NEW_ORDERS : OTHERS, true));
    }

    private static boolean isTemporary(Answer answer) {
        return answer.status() >= 500
                || answer.status() == 429
                || answer.status() == 409 && answer.problem().equals("request-in-progress");
    }

    static JsonNode json(String text) {
        try {
            return text.isBlank() ? MissingNode.getInstance() : JSON.readTree(text);
        } catch (IOException e) {
            return JSON.getNodeFactory().textNode(text);
        }
    }

    /** JSON text of an object with these members, in order: texts, numbers, lists and maps. */
    public static String json(Map<String, ?> members) {
        try {
            return JSON.writeValueAsString(members);
        } catch (IOException e) {
            throw new IllegalArgumentException("not representable as JSON: " + members, e);
        }
    }
}
