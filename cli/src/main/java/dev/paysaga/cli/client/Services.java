package dev.paysaga.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.paysaga.cli.processes.PaymentSystem;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** HTTP client for the services. Thread-safe. */
public final class Services {

    /** Longer than the restart of a process takes. */
    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(15);

    /** The first pause before another attempt. Each further one is twice as long, up to a limit. */
    private static final long SHORTEST_WAIT = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long LONGEST_WAIT = TimeUnit.SECONDS.toNanos(4);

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
    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(2))
            .build();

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
    private HttpResponse<String> send(HttpRequest.Builder request, String service, String path)
            throws IOException, InterruptedException {
        int count = Math.max(1, replicas.getOrDefault(service, 1));
        long first = turn.getAndIncrement();
        for (int tried = 0; ; tried++) {
            long number = 1 + (first + tried) % count;
            URI replica = address(number == 1 ? service : service + "#" + number);
            try {
                return http.send(request.uri(replica.resolve(path)).build(), HttpResponse.BodyHandlers.ofString());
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
        return attempt(service, method, path, body, token, key, Map.of());
    }

    private Answer attempt(
            String service,
            String method,
            String path,
            @Nullable String body,
            String token,
            @Nullable String key,
            Map<String, String> additional)
            throws IOException {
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
        additional.forEach(request::header);
        try {
            HttpResponse<String> response = send(request, service, path);
            return new Answer(response.statusCode(), response.headers().map(), json(response.body()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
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
        return untilAnswered(service, "POST", path, body, token, key, headers);
    }

    /** Sends a GET, and repeats it until there is a final answer. */
    public Answer get(String service, String path, String token) {
        return untilAnswered(service, "GET", path, null, token, null, Map.of());
    }

    private Answer untilAnswered(
            String service,
            String method,
            String path,
            @Nullable String body,
            String token,
            @Nullable String key,
            Map<String, String> headers) {
        long begin = System.nanoTime();
        Semaphore pool = pool(service, method.equals("POST") && path.equals("/v1/orders"));
        String last = "none";
        var serverErrors = new LongSummaryStatistics();
        try {
            if (pool.tryAcquire(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)) {
                try {
                    long wait = SHORTEST_WAIT;
                    while (System.nanoTime() - begin < TIMEOUT.toNanos()) {
                        try {
                            Answer answer = attempt(service, method, path, body, token, key, headers);
                            if (!isTemporary(answer)) {
                                repeats.answered(method, path, Duration.ofNanos(System.nanoTime() - begin));
                                return answer;
                            }
                            repeats.add((answer.status() + " " + answer.problem()).strip());
                            last = answer.toString();
                            if (answer.status() == 500) {
                                serverErrors.accept(System.nanoTime() - begin);
                            } else {
                                serverErrors = new LongSummaryStatistics();
                            }
                        } catch (IOException e) {
                            repeats.add(e);
                            last = e.toString();
                            serverErrors = new LongSummaryStatistics();
                        }
                        // Random, so that clients that were refused together do not retry together.
                        TimeUnit.NANOSECONDS.sleep(ThreadLocalRandom.current().nextLong(wait / 2, wait));
                        wait = Math.min(2 * wait, LONGEST_WAIT);
                    }
                } finally {
                    pool.release();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        repeats.gaveUp(method, path);
        throw new NoResponse(
                method + " " + path + " of " + service + " had no response within " + TIMEOUT.toSeconds()
                        + " s; the last attempt: " + last,
                Duration.ofNanos(serverErrors.getCount() == 0 ? 0 : serverErrors.getMax() - serverErrors.getMin()));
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
