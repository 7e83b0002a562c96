package dev.paysaga.saga.idempotency;

import dev.paysaga.saga.Sha256;
import dev.paysaga.saga.web.Problem;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.Part;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.util.StringUtils;
import tools.jackson.databind.json.JsonMapper;

/** Reads the requests of any application. Query parameters, form fields and uploads are part of the fingerprint. */
record StandaloneRequests(int maxBody) implements RequestReader {
    /** Spring Security's token differs between two attempts of one request. */
    private static final String CSRF_FIELD = "_csrf";

    @Override
    public KeyOwner defaultOwner() {
        return new PrincipalKeyOwner();
    }

    @Override
    public List<String> grants() {
        return PrincipalKeyOwner.grants();
    }

    @Override
    public Content read(HttpServletRequest request) throws IOException {
        String key = RequestReader.key(request);
        if (request.getContentLengthLong() > maxBody) {
            throw tooLarge();
        }
        // First, because the container cannot parse a form once its body has been read.
        var parameters = new TreeMap<>(request.getParameterMap());
        parameters.remove(CSRF_FIELD);
        boolean multipart =
                StringUtils.startsWithIgnoreCase(request.getContentType(), MediaType.MULTIPART_FORM_DATA_VALUE);
        String target = JsonMapper.shared()
                .writeValueAsString(
                        List.of(request.getRequestURI(), parameters, multipart ? parts(request) : List.of()));
        byte[] body = multipart ? new byte[0] : limited(request.getInputStream());
        return new Content(key, body, Fingerprint.of(request.getMethod(), target, body));
    }

    /** Names and digests, without the boundary, which a client chooses anew for each attempt. */
    private List<Object> parts(HttpServletRequest request) throws IOException {
        var parts = new ArrayList<Object>();
        try {
            for (Part part : request.getParts()) {
                if (!part.getName().equals(CSRF_FIELD)) {
                    try (InputStream content = part.getInputStream()) {
                        parts.add(List.of(
                                part.getName(),
                                String.valueOf(part.getSubmittedFileName()),
                                Sha256.of(limited(content))));
                    }
                }
            }
        } catch (ServletException e) {
            throw new IOException(e);
        }
        return parts;
    }

    private byte[] limited(InputStream content) throws IOException {
        byte[] bytes = content.readNBytes(maxBody + 1);
        if (bytes.length > maxBody) {
            throw tooLarge();
        }
        return bytes;
    }

    private Problem tooLarge() {
        return Problem.of(
                HttpStatus.CONTENT_TOO_LARGE,
                "payload-too-large",
                "A body with an Idempotency-Key must not be larger than " + maxBody + " bytes.");
    }
}
