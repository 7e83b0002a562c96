package dev.paysaga.saga.idempotency;

import dev.paysaga.saga.StorableText;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.util.Assert;

/**
 * A response that is sent after the commit of its effect. Spring's {@code ContentCachingResponseWrapper} buffers only the body:
 * headers and status of a rolled back effect would reach the client.
 */
final class BufferedResponse extends HttpServletResponseWrapper {

    /** Headers that describe the result. All others belong to one exchange and are not stored. */
    private static final Set<String> STORED = Set.of(
            HttpHeaders.CONTENT_TYPE,
            HttpHeaders.CONTENT_LANGUAGE,
            HttpHeaders.CONTENT_ENCODING,
            HttpHeaders.CONTENT_DISPOSITION,
            HttpHeaders.LOCATION,
            HttpHeaders.ETAG,
            HttpHeaders.LAST_MODIFIED,
            HttpHeaders.LINK);

    private final Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final ByteArrayOutputStream body = new ByteArrayOutputStream(512);
    private final List<Cookie> cookies = new ArrayList<>();
    private final boolean standalone;
    private int status = SC_OK;
    private boolean error;
    private boolean bypassed;
    private Charset writerCharset = StandardCharsets.UTF_8;
    private @Nullable String errorMessage;
    private @Nullable PrintWriter writer;

    /** @param standalone whether to support the application's cookies and error pages */
    BufferedResponse(HttpServletResponse response, boolean standalone) {
        super(response);
        this.standalone = standalone;
    }

    /** The part that is stored. */
    StoredResponse stored() {
        Map<String, String> stored = new LinkedHashMap<>();
        for (String name : STORED) {
            String value = getHeader(name);
            if (value != null) {
                stored.put(name, name.equals(HttpHeaders.LINK) ? String.join(", ", getHeaders(name)) : value);
            }
        }
        if (error && standalone) {
            stored.put(StoredResponse.ERROR_PAGE, StorableText.of(Objects.requireNonNullElse(errorMessage, "")));
        }
        return new StoredResponse(status, stored, bytes());
    }

    /** The response behind this one, to be written in its place. It gets the headers of the interceptors, such as those of CORS. */
    HttpServletResponse bypass() {
        HttpServletResponse response = (HttpServletResponse) getResponse();
        if (status < SC_BAD_REQUEST) {
            copyHeadersTo(response);
        }
        bypassed = true;
        return response;
    }

    private void copyHeadersTo(HttpServletResponse response) {
        headers.forEach((name, values) -> values.forEach(value -> response.addHeader(name, value)));
        cookies.forEach(response::addCookie);
    }

    /** Sends it to the client, unless it was bypassed. */
    void send() throws IOException {
        if (bypassed) {
            return;
        }
        HttpServletResponse response = (HttpServletResponse) getResponse();
        if (standalone || !error) {
            copyHeadersTo(response);
        }
        if (error) {
            response.sendError(status, errorMessage);
            return;
        }
        response.setStatus(status);
        byte[] bytes = bytes();
        response.setContentLength(bytes.length);
        response.getOutputStream().write(bytes);
    }

    private byte[] bytes() {
        if (writer != null) {
            writer.flush();
        }
        return body.toByteArray();
    }

    @Override
    public void setStatus(int status) {
        this.status = status;
    }

    @Override
    public int getStatus() {
        return status;
    }

    @Override
    public void sendError(int status) {
        this.status = status;
        this.error = true;
    }

    @Override
    public void sendError(int status, String message) {
        sendError(status);
        errorMessage = standalone ? message : null;
    }

    @Override
    public void sendRedirect(String location) {
        sendRedirect(location, SC_FOUND, true);
    }

    @Override
    public void sendRedirect(String location, int status, boolean clearBuffer) {
        setHeader(HttpHeaders.LOCATION, location);
        this.status = status;
        if (clearBuffer) {
            resetBuffer();
        }
    }

    @Override
    public void setHeader(String name, @Nullable String value) {
        headers.remove(name);
        if (value != null) {
            addHeader(name, value);
        }
    }

    @Override
    public void addHeader(String name, String value) {
        headers.computeIfAbsent(name, any -> new ArrayList<>()).add(value);
    }

    @Override
    public void setIntHeader(String name, int value) {
        setHeader(name, Integer.toString(value));
    }

    @Override
    public void addIntHeader(String name, int value) {
        addHeader(name, Integer.toString(value));
    }

    @Override
    public void setDateHeader(String name, long date) {
        HttpHeaders formatted = new HttpHeaders();
        formatted.setDate(name, date);
        setHeader(name, formatted.getFirst(name));
    }

    @Override
    public void addDateHeader(String name, long date) {
        setDateHeader(name, date);
    }

    @Override
    public boolean containsHeader(String name) {
        return headers.containsKey(name) || super.containsHeader(name);
    }

    @Override
    public @Nullable String getHeader(String name) {
        List<String> values = headers.get(name);
        return values == null ? super.getHeader(name) : values.getFirst();
    }

    @Override
    public Collection<String> getHeaders(String name) {
        List<String> values = headers.get(name);
        return values == null ? super.getHeaders(name) : List.copyOf(values);
    }

    @Override
    public Collection<String> getHeaderNames() {
        return List.copyOf(headers.keySet());
    }

    /** A stored response is sent to every client that repeats the request, so cookies are never stored. */
    @Override
    public void addCookie(Cookie cookie) {
        Assert.state(standalone, "A response that is stored and sent again cannot set cookies");
        cookies.add(cookie);
    }

    @Override
    public void setContentType(@Nullable String type) {
        if (standalone && type != null) {
            MediaType parsed = MediaType.parseMediaType(type);
            setCharacterEncoding(parsed.getCharset());
            setHeader(
                    HttpHeaders.CONTENT_TYPE, writer == null ? type : new MediaType(parsed, writerCharset).toString());
        } else {
            setHeader(HttpHeaders.CONTENT_TYPE, type);
        }
    }

    @Override
    public @Nullable String getContentType() {
        return getHeader(HttpHeaders.CONTENT_TYPE);
    }

    /** Under the starter's HTTP rules it is always UTF-8 (RFC 8259, 8.1). */
    @Override
    public void setCharacterEncoding(@Nullable String charset) {
        if (standalone && charset != null && writer == null) {
            writerCharset = Charset.forName(charset);
        }
    }

    @Override
    public void setCharacterEncoding(@Nullable Charset charset) {
        setCharacterEncoding(charset == null ? null : charset.name());
    }

    @Override
    public String getCharacterEncoding() {
        return writerCharset.name();
    }

    /** Set when it is sent. */
    @Override
    public void setContentLength(int length) {}

    @Override
    public void setContentLengthLong(long length) {}

    @Override
    public ServletOutputStream getOutputStream() {
        return new ServletOutputStream() {
            @Override
            public void write(int b) {
                body.write(b);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
                body.write(bytes, offset, length);
            }

            @Override
            public boolean isReady() {
                return true;
            }

            @Override
            public void setWriteListener(WriteListener listener) {
                throw new IllegalStateException("A response that is stored cannot be written asynchronously");
            }
        };
    }

    @Override
    public PrintWriter getWriter() {
        if (writer == null) {
            writer = new PrintWriter(new OutputStreamWriter(body, writerCharset));
            if (standalone) {
                setContentType(getContentType());
            }
        }
        return writer;
    }

    @Override
    public void flushBuffer() {}

    @Override
    public boolean isCommitted() {
        return false;
    }

    @Override
    public void resetBuffer() {
        bytes();
        body.reset();
    }

    @Override
    public void reset() {
        resetBuffer();
        headers.clear();
        cookies.clear();
        status = SC_OK;
        error = false;
    }
}
