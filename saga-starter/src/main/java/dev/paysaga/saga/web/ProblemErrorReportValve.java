package dev.paysaga.saga.web;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ErrorReportValve;
import org.apache.coyote.AbstractProtocol;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;

/** Sends a problem instead of Tomcat's HTML page for requests that Tomcat refuses before any filter, such as an invalid path. */
public final class ProblemErrorReportValve extends ErrorReportValve {

    @Override
    protected void report(Request request, Response response, Throwable thrown) {
        int status = response.getStatus();
        if (status < 400 || response.getContentWritten() > 0 || !response.setErrorReported()) {
            return;
        }
        if (status == HttpStatus.BAD_REQUEST.value() && isShuttingDown(request)) {
            response.setStatus(HttpStatus.SERVICE_UNAVAILABLE.value());
            response.setHeader(HttpHeaders.RETRY_AFTER, "1");
            send("unavailable", "This replica is shutting down. Send the request again.", response);
        } else {
            send(
                    title(status).toLowerCase(Locale.ROOT).replace(' ', '-'),
                    Optional.ofNullable(request.getRequestURI())
                            .flatMap(PathErrors::refused)
                            .orElse("The request is not valid HTTP."),
                    response);
        }
    }

    /** A paused Tomcat skips the headers of the request in hand, and then refuses it for its missing Host. Clients do not retry that 400. */
    private static boolean isShuttingDown(Request request) {
        return request.getConnector().getProtocolHandler() instanceof AbstractProtocol<?> protocol
                && protocol.isPaused();
    }

    private static String title(int status) {
        return HttpStatus.resolve(status) instanceof HttpStatus known ? known.getReasonPhrase() : "Error";
    }

    private void send(String type, String detail, Response response) {
        int status = response.getStatus();
        byte[] body = """
                {"type":"%s%s","title":"%s","status":%d,"detail":"%s"}""".formatted(Problem.TYPE_PREFIX, type, title(status), status, detail)
                .getBytes(StandardCharsets.UTF_8);
        try {
            response.setContentType(MediaType.APPLICATION_PROBLEM_JSON_VALUE);
            response.setContentLength(body.length);
            response.getOutputStream().write(body);
            response.finishResponse();
        } catch (IOException callerIsGone) {
            getContainer().getLogger().debug("A problem could not be sent", callerIsGone);
        }
    }
}
