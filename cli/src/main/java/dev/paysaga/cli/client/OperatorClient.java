package dev.paysaga.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.StackFailure;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An operator's requests to a local or deployed service. Each is sent once; without a response it throws {@link StackFailure}.
 * Paths have no leading slash.
 */
public class OperatorClient {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final HttpClient http =
            Http.client().connectTimeout(Duration.ofSeconds(5)).build();
    private final String service;
    final URI address;
    final Supplier<String> token;

    /** @param address ends with a slash */
    public OperatorClient(String service, URI address, Supplier<String> token) {
        this.service = service;
        this.address = address;
        this.token = token;
    }

    /** For a service of the local stack, with a token of these scopes. */
    public static OperatorClient of(PaymentSystem system, String service, List<String> scopes) {
        return of(system, service, "operator", scopes);
    }

    public static OperatorClient of(PaymentSystem system, String service, String subject, List<String> scopes) {
        if (!system.alive().contains(service)) {
            throw new StackFailure(service + "-service is not running. Start it with: " + Layout.command("up"));
        }
        String token = system.secrets().token(subject, null, scopes);
        return new OperatorClient(service, system.ports().url(service).resolve("/"), () -> token);
    }

    /** @throws StackFailure with the service's reason, unless the status is 2xx */
    public static JsonNode accepted(Answer answer) {
        if (!answer.ok()) {
            throw refusal(answer);
        }
        return answer.body();
    }

    private static StackFailure refusal(Answer answer) {
        return new StackFailure(
                (answer.text("detail") + " (" + (answer.status() + " " + answer.problem()).strip() + ")").strip());
    }

    /** A further query parameter; empty for null. */
    public static String parameter(String name, @Nullable Object value) {
        return value == null ? "" : "&" + name + "=" + encode(value.toString());
    }

    static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** The stream fails if the response is incomplete. */
    public InputStream download(String path) throws IOException {
        HttpResponse<InputStream> response = send(request(path), BodyHandlers.ofInputStream());
        if (response.statusCode() != 200) {
            try (InputStream body = response.body()) {
                String problem = new String(body.readAllBytes(), StandardCharsets.UTF_8);
                throw refusal(new Answer(response.statusCode(), Map.of(), Services.json(problem)));
            }
        }
        return response.body();
    }

    public JsonNode get(String path) {
        return accepted(answer(request(path)));
    }

    /** Null for status 404. */
    public @Nullable JsonNode find(String path) {
        Answer response = answer(request(path));
        return response.status() == 404 ? null : accepted(response);
    }

    public Answer post(String path, Map<String, ?> body) {
        return post(path, "application/json", BodyPublishers.ofString(Services.json(body)));
    }

    public Answer post(String path, String type, BodyPublisher body) {
        return answer(request(path)
                .header("Content-Type", type)
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .POST(body));
    }

    public Answer put(String path, Map<String, ?> body) {
        return answer(request(path)
                .header("Content-Type", "application/json")
                .PUT(BodyPublishers.ofString(Services.json(body))));
    }

    public Answer delete(String path) {
        return answer(request(path).DELETE());
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(address.resolve(path))
                .timeout(TIMEOUT)
                .header("Authorization", "Bearer " + token.get());
    }

    private Answer answer(HttpRequest.Builder request) {
        return Answer.of(send(request, BodyHandlers.ofString()));
    }

    private <T> HttpResponse<T> send(HttpRequest.Builder request, BodyHandler<T> body) {
        try {
            return Http.send(http, request, body);
        } catch (ConnectException e) {
            throw new StackFailure("Cannot connect to " + service + "-service at " + address + ".", e);
        } catch (IOException e) {
            throw new StackFailure(
                    service + "-service did not respond (" + e + "). It is safe to repeat the command.", e);
        }
    }
}
