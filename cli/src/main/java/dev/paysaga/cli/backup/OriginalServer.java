package dev.paysaga.cli.backup;

import dev.paysaga.cli.processes.Probe;
import dev.paysaga.cli.processes.StackFailure;
import java.io.IOException;
import java.net.HttpURLConnection;

/** The server that made a backup. A copy beside it would cancel its open orders at the provider, and send its webhooks again. */
final class OriginalServer {

    private OriginalServer() {}

    /** Sends no credentials. A server that the domain no longer leads to is not found. */
    static void requireStopped(String publicUrl) {
        try {
            HttpURLConnection request = Probe.get(publicUrl + "/v1/orders");
            boolean running = request.getResponseCode() == HttpURLConnection.HTTP_UNAUTHORIZED
                    && String.valueOf(request.getContentType()).startsWith("application/problem+json");
            request.disconnect();
            if (running) {
                throw new StackFailure(
                        "Paysaga is still running at " + publicUrl + ", and two copies would act on the same payments."
                                + " Stop it with ./paysaga down. To only test the backup, run: ./paysaga restore --check");
            }
        } catch (IOException unreachable) {
            // As expected after its loss.
        }
    }
}
