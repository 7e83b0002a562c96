package dev.paysaga.saga.web;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import org.springframework.http.HttpHeaders;

/** Streams a response of unknown length, so that a client cannot take a part of it for the whole. */
public final class Download {

    private Download() {}

    /** Writes the body. */
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /** A failure after the first bytes were sent. It must reach the servlet container, which then breaks the connection. */
    public static final class Aborted extends RuntimeException {
        private Aborted(Exception cause) {
            super("The download is incomplete", cause);
        }
    }

    /** @param fileName ASCII without quotes */
    public static void send(HttpServletResponse response, String type, String fileName, Content content)
            throws IOException {
        response.setContentType(type);
        response.setHeader(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"" + fileName + "\"");
        try {
            content.writeTo(response.getOutputStream());
        } catch (IOException | RuntimeException e) {
            if (response.isCommitted()) {
                throw new Aborted(e);
            }
            response.setHeader(HttpHeaders.CONTENT_DISPOSITION, "inline");
            throw e;
        }
    }
}
