package dev.paysaga.system;

import dev.paysaga.cli.processes.embedded.Stack;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;

/** The health and metrics of one replica, as a monitor reads them. */
record Actuator(Stack stack, String replica) {

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    /** The value of a metric, with or without tags; NaN if there is none. */
    double metric(String name) {
        return get("/actuator/prometheus")
                .body()
                .lines()
                .filter(line -> line.startsWith(name + " ") || line.startsWith(name + "{"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .findFirst()
                .orElse(Double.NaN);
    }

    int health(String group) {
        return get("/actuator/health" + group).statusCode();
    }

    private HttpResponse<String> get(String path) {
        URI address = URI.create(
                "http://127.0.0.1:" + stack.ports().management(replica).number() + path);
        try {
            return HTTP.send(
                    HttpRequest.newBuilder(address)
                            .timeout(Duration.ofSeconds(10))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new IllegalStateException(address + " does not answer", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
