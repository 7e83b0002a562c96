package ${package};

import java.io.IOException;
import java.net.URI;
import java.net.http.*;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;
import org.springframework.util.Assert;

/** An IOException means an outage, and all orders wait for its end. An unexpected exception parks its order at once. */
@Component
record Carrier(@Value("${carrier.url}") String url) {
    private static final HttpClient HTTP = HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(2)).build();

    /** A failure that may concern this order alone. The third one parks it. */
    static final class NotBooked extends Exception {
        NotBooked(String reason) {
            super(reason);
        }
    }

    Carrier {
        Assert.state(url.equals("stand-in") || url.matches("https?://.+"), "Set CARRIER_URL to the HTTP address of your carrier's API");
    }

    /** Returns the parcel's number. A crash repeats this call, so the carrier must book only one parcel per key. */
    String book(String idempotencyKey) throws Exception {
        if (url.equals("stand-in")) {
            return "STAND-IN-" + idempotencyKey;
        }
        var request = HttpRequest.newBuilder(URI.create(url)).header("Idempotency-Key", idempotencyKey).POST(HttpRequest.BodyPublishers.noBody());
        var call = HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
        var response = call.copy().completeOnTimeout(null, 5, TimeUnit.SECONDS).get();
        call.cancel(true);
        if (response == null) {
            throw new NotBooked("The carrier did not respond within 5 s");
        }
        if (Set.of(429, 502, 503).contains(response.statusCode())) {
            throw new IOException("The carrier is unavailable, with status " + response.statusCode());
        }
        if (response.statusCode() >= 300) {
            throw new NotBooked("The carrier refused the parcel: " + response.statusCode() + " " + response.body());
        }
        return response.body();
    }
}
