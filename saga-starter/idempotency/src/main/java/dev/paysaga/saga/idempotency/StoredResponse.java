package dev.paysaga.saga.idempotency;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * A response as it is stored and sent again.
 *
 * @param status HTTP status
 * @param headers those that describe the result; headers of one exchange, such as Date, are not stored
 * @param body as bytes
 */
@SuppressWarnings("ArrayRecordComponent") // never compared, never changed
record StoredResponse(int status, Map<String, String> headers, byte[] body) {
    /** Among the headers, with the message of {@code sendError}: the application's error page renders this response. */
    static final String ERROR_PAGE = ":error";

    /** Not 409 or another 4xx, which clients take for "rejected, and nothing was changed". */
    static final StoredResponse ALREADY_EXECUTED = new StoredResponse(
            500, Map.of("Content-Type", "application/problem+json"), """
            {"type":"urn:paysaga:problem:already-executed","title":"Already executed","status":500,\
            "detail":"This request may have taken effect, wholly or in part, and its response is lost. Do not send it again with a new key before you have looked up its result."}\
            """.getBytes(StandardCharsets.UTF_8));

    StoredResponse {
        headers = Map.copyOf(headers);
    }

    void writeTo(HttpServletResponse response) throws IOException {
        String error = headers.get(ERROR_PAGE);
        if (error != null) {
            response.sendError(status, error.isEmpty() ? null : error);
            return;
        }
        response.setStatus(status);
        headers.forEach(response::setHeader);
        response.setContentLength(body.length);
        response.getOutputStream().write(body);
    }
}
