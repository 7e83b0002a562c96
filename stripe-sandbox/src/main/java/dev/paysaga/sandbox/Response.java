package dev.paysaga.sandbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** An HTTP response. */
record Response(int status, String body, Map<String, String> headers) {
    /** Closes the connection instead of responding. */
    static final Response NONE = new Response(0, "", Map.of());

    static Response json(int status, Object body) {
        return json(status, Json.write(body));
    }

    static Response json(int status, String body) {
        return new Response(status, body, Map.of("Content-Type", "application/json"));
    }

    static Response text(String type, String body) {
        return new Response(200, body, Map.of("Content-Type", type + "; charset=utf-8"));
    }

    Response with(String header, String value) {
        var more = new HashMap<>(headers);
        more.put(header, value);
        return new Response(status, body, more);
    }

    void send(HttpExchange exchange) throws IOException {
        if (status == NONE.status) {
            // The server closes and forgets a connection whose handler fails.
            throw new IOException("dropped by a fault");
        }
        byte[] bytes = body.getBytes(UTF_8);
        headers.forEach(exchange.getResponseHeaders()::set);
        exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }
}
