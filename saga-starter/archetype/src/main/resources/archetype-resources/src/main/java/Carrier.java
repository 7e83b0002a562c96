package ${package};

import java.io.IOException;
import java.net.URI;
import java.net.http.*;
import java.time.Duration;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;
import org.springframework.util.Assert;

/** An IOException means an outage, and all orders wait for its end. Any other exception parks one order after three attempts. */
@Component
record Carrier(@Value("${carrier.url}") String url) {
    private static final HttpClient HTTP = HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(2)).build();

    /** Returns the parcel's number. A crash repeats this call, so the carrier must book only one parcel per key. */
    String book(String idempotencyKey) throws IOException, InterruptedException {
        if (url.equals("stand-in")) {
            return "STAND-IN-" + idempotencyKey;
        }
        try {
            var response = HTTP.send(HttpRequest.newBuilder(URI.create(url)).header("Idempotency-Key", idempotencyKey)
                    .timeout(Duration.ofSeconds(5)).POST(HttpRequest.BodyPublishers.noBody()).build(), HttpResponse.BodyHandlers.ofString());
            int status = response.statusCode();
            if (status == 429 || status == 502 || status == 503) {
                throw new IOException("The carrier is unavailable, with status " + status);
            }
            Assert.state(status < 300, "The carrier refused the parcel with status " + status + ": " + response.body());
            return response.body();
        } catch (HttpTimeoutException timeout) {
            Assert.state(timeout instanceof HttpConnectTimeoutException, "The carrier did not respond in time");
            throw timeout;
        }
    }
}
