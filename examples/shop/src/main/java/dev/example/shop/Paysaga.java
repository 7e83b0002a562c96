package dev.example.shop;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** A client for the merchant API. It repeats a request, with the same idempotency key, until the response is final. */
public final class Paysaga {
    public static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private static final long LONGEST_PAUSE_MILLIS = 2_000;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final URI baseUrl;
    private final Supplier<String> token;
    private final Duration timeout;

    /**
     * @param token called before each attempt, because tokens expire
     * @param timeout for all attempts of one request
     */
    public Paysaga(URI baseUrl, Supplier<String> token, Duration timeout) {
        this.baseUrl = baseUrl;
        this.token = token;
        this.timeout = timeout;
    }

    /** There was no final response in time, or the token was rejected. The request may or may not have taken effect. */
    public static final class Unavailable extends RuntimeException {
        Unavailable(String message) {
            super(message);
        }
    }

    /** Paysaga refused the request. The message is its explanation. */
    public static final class Refused extends RuntimeException {
        private final int status;
        private final String problem;

        Refused(JsonNode problem, int status) {
            super(problem.path("detail").asText("Paysaga responded with status " + status + "."));
            this.status = status;
            this.problem = problem.path("type").asText().replace("urn:paysaga:problem:", "");
        }

        public int status() {
            return status;
        }

        /** Such as {@code out-trade-no-conflict}. */
        public String problem() {
            return problem;
        }
    }

    public JsonNode get(String path) {
        return send(HttpRequest.newBuilder(url(path)));
    }

    public JsonNode put(String path, Map<String, ?> body) {
        return send(withBody("PUT", path, body));
    }

    /** @param key identifies the intention, not the attempt: a retry must use the same one */
    public JsonNode post(String path, String key, Map<String, ?> body) {
        return send(withBody("POST", path, body).header("Idempotency-Key", key));
    }

    private HttpRequest.Builder withBody(String method, String path, Map<String, ?> body) {
        return HttpRequest.newBuilder(url(path))
                .header("Content-Type", "application/json")
                .method(method, BodyPublishers.ofString(JSON.valueToTree(body).toString()));
    }

    private URI url(String path) {
        return URI.create(baseUrl.toString().replaceFirst("/$", "") + path);
    }

    private JsonNode send(HttpRequest.Builder request) {
        Instant deadline = Instant.now().plus(timeout);
        String cause = "";
        try {
            for (long pause = 100;
                    Instant.now().isBefore(deadline);
                    pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS)) {
                long retryAfter = 0;
                try {
                    HttpResponse<String> response = attempt(request, deadline);
                    if (isFinal(response)) {
                        return read(response);
                    }
                    cause = "status " + response.statusCode();
                    retryAfter = retryAfterMillis(response);
                } catch (ExecutionException | TimeoutException | IOException e) {
                    cause = e.toString();
                }
                // Random, so that requests that failed together do not retry together.
                long wait = Math.max(retryAfter, ThreadLocalRandom.current().nextLong(pause / 2, pause));
                Thread.sleep(Math.min(wait, millisUntil(deadline)));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw new Unavailable("No final response from " + request.build().uri() + ": " + cause);
    }

    private HttpResponse<String> attempt(HttpRequest.Builder request, Instant deadline)
            throws ExecutionException, TimeoutException, InterruptedException {
        request.setHeader("Authorization", "Bearer " + token.get());
        var response = http.sendAsync(request.build(), BodyHandlers.ofString());
        try {
            return response.get(millisUntil(deadline), TimeUnit.MILLISECONDS);
        } finally {
            response.cancel(true);
        }
    }

    private static boolean isFinal(HttpResponse<String> response) {
        int status = response.statusCode();
        boolean inProgress = status == 409 && response.body().contains("urn:paysaga:problem:request-in-progress");
        return status < 500 && status != 408 && status != 429 && !inProgress;
    }

    private static JsonNode read(HttpResponse<String> response) throws IOException {
        JsonNode body = JSON.readTree(response.body());
        if (response.statusCode() == 401 || response.statusCode() == 403) {
            // Not the customer's mistake, and an earlier attempt may have taken effect.
            throw new Unavailable(
                    "Paysaga rejected the shop's token: " + body.path("detail").asText());
        }
        if (response.statusCode() >= 300) {
            throw new Refused(body, response.statusCode());
        }
        return body;
    }

    private static long retryAfterMillis(HttpResponse<?> response) {
        String seconds = response.headers().firstValue("Retry-After").orElse("");
        return seconds.matches("[0-9]{1,9}") ? Long.parseLong(seconds) * 1_000 : 0;
    }

    private static long millisUntil(Instant deadline) {
        return Math.max(1, Duration.between(Instant.now(), deadline).toMillis());
    }
}
