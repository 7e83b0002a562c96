package dev.paysaga.cli.hooks;

import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.EmptyWebhookSecretException;
import com.standardwebhooks.exceptions.WebhookVerificationException;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.client.Services;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Registers itself as an endpoint, and receives webhooks until it is closed. */
public final class WebhookReceiver implements AutoCloseable {

    private static final String NOTIFICATION = "notification";

    private final Services services;
    private final String token;
    private final String path;
    private final HttpServer server;
    private final ExecutorService requests = Executors.newVirtualThreadPerTaskExecutor();
    private final Behaviour behaviour;
    private final Consumer<Received> listener;
    private volatile String secret = "";

    /**
     * A webhook that came.
     *
     * @param problem why it does not verify; null if it does
     */
    public record Received(String id, String body, @Nullable String problem, Map<String, List<String>> headers) {}

    /** Answers a webhook. It may do other things first. */
    @FunctionalInterface
    public interface Behaviour {
        int answer(Received webhook) throws IOException, InterruptedException;
    }

    /**
     * @param merchant whose webhooks to receive; null for those of the operators
     * @param name of the endpoint, which is deleted in the end
     * @param port to listen on; 0 for any
     * @param listener is told of each webhook before it is answered
     */
    public WebhookReceiver(
            Services services,
            @Nullable String merchant,
            String name,
            int port,
            Behaviour behaviour,
            Consumer<Received> listener) {
        this.services = services;
        this.token = services.token(merchant, List.of(merchant == null ? "ops" : "notifications:write"));
        this.path = "/v1/webhook-endpoints/" + name;
        this.behaviour = behaviour;
        this.listener = listener;
        try {
            this.server = HttpServer.create(new InetSocketAddress(services.webhookHost(), port), 0);
            server.createContext("/hooks", this::receive);
            server.setExecutor(requests);
            server.start();
            String body = Services.json(Map.of("url", "http://" + services.webhookHost() + ":" + port() + "/hooks"));
            Answer registered = services.attempt(NOTIFICATION, "PUT", path, body, token, null);
            if (!registered.ok()) {
                server.stop(0);
                throw new IllegalStateException("the endpoint was refused: " + registered);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public int port() {
        return server.getAddress().getPort();
    }

    private void receive(HttpExchange request) throws IOException {
        try (request) {
            String body = new String(request.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            var received = new Received(
                    Objects.requireNonNullElse(request.getRequestHeaders().getFirst("webhook-id"), ""),
                    body,
                    verify(body, request.getRequestHeaders()),
                    request.getRequestHeaders());
            listener.accept(received);
            request.sendResponseHeaders(behaviour.answer(received), -1);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Reads the secret again if it does not fit: it can change while this runs. */
    private @Nullable String verify(String body, Map<String, List<String>> headers) {
        if (problem(body, headers) == null) {
            return null;
        }
        readSecret();
        return problem(body, headers);
    }

    private @Nullable String problem(String body, Map<String, List<String>> headers) {
        try {
            new Webhook(secret).verify(body, headers);
            return null;
        } catch (WebhookVerificationException | EmptyWebhookSecretException e) {
            return e.getMessage();
        }
    }

    private void readSecret() {
        try {
            Answer answer = services.attempt(NOTIFICATION, "GET", path + "/secrets", null, token, null);
            if (answer.ok()) {
                secret = answer.body().at("/secrets/0/secret").asText();
            }
        } catch (IOException away) {
            // The secret that is known may fit the next webhook.
        }
    }

    /** Deletes the endpoint, so that nothing waits for it. */
    @Override
    public void close() {
        try {
            services.attempt(NOTIFICATION, "DELETE", path, null, token, null);
        } catch (IOException notificationIsGone) {
            // Its deliveries wait, and are given up some day.
        } finally {
            server.stop(0);
            requests.shutdownNow();
        }
    }
}
