package dev.paysaga.saga.web.body;

import dev.paysaga.saga.web.InvalidRequest;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.InvalidMediaTypeException;
import org.springframework.http.MediaType;
import org.springframework.util.unit.DataSize;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Decodes JSON bodies, so that later filters and controllers read UTF-8: unpacks gzip, and converts other charsets. JSON has no
 * charset parameter (RFC 8259, 11), but some HTTP libraries add their own default to a body in UTF-8. Bodies of other media
 * types are not changed.
 */
public final class BodyEncodingFilter extends OncePerRequestFilter {

    private static final Set<String> GZIP = Set.of("gzip", "x-gzip");

    /** HTTP libraries add these labels by default. */
    private static final Set<String> DEFAULT_LABELS = Set.of("UTF-8", "ISO-8859-1", "windows-1252");

    private static final String ADVICE = "; send UTF-8, or name the charset in Content-Type";

    private final int limit;

    /** @param limit for the unpacked body; {@link BodyLimitFilter} comes before and limits the body as sent */
    BodyEncodingFilter(DataSize limit) {
        this.limit = (int) Math.min(limit.toBytes(), Integer.MAX_VALUE - 16);
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        MediaType type = json(request.getContentType());
        boolean packed = GZIP.contains(coding(request));
        if (type == null || isInUnknownCoding(request)) {
            chain.doFilter(request, response);
            return;
        }
        byte[] body = read(request);
        if (packed && isGzip(body)) { // a gateway may have unpacked it and left the header
            body = unpacked(body);
        }
        chain.doFilter(new DecodedJsonRequest(request, inUtf8(body, type.getCharset()), packed), response);
    }

    /** Whether the body has a {@code Content-Encoding} that this service cannot decode. */
    public static boolean isInUnknownCoding(HttpServletRequest request) {
        String coding = coding(request);
        return !coding.equals("identity") && !GZIP.contains(coding);
    }

    private static String coding(HttpServletRequest request) {
        String coding = request.getHeader(HttpHeaders.CONTENT_ENCODING);
        return coding == null ? "identity" : coding.strip().toLowerCase(Locale.ROOT);
    }

    /** The media type if it is valid and JSON. */
    private static @Nullable MediaType json(@Nullable String contentType) {
        if (contentType == null) {
            return null;
        }
        try {
            MediaType type = MediaType.parseMediaType(contentType);
            boolean json = type.getSubtype().equals("json") || "json".equals(type.getSubtypeSuffix());
            return json ? type : null;
        } catch (InvalidMediaTypeException e) { // Spring MVC answers 415
            return null;
        }
    }

    private static byte[] read(HttpServletRequest request) {
        try {
            return request.getInputStream().readAllBytes();
        } catch (IOException e) {
            throw new InvalidRequest("body", "could not be read to its end");
        }
    }

    private static boolean isGzip(byte[] body) {
        return body.length > 1 && body[0] == 0x1f && body[1] == (byte) 0x8b;
    }

    private byte[] unpacked(byte[] gzip) {
        try (var stream = new GZIPInputStream(new ByteArrayInputStream(gzip))) {
            byte[] body = stream.readNBytes(limit + 1);
            if (body.length > limit) {
                throw BodyLimitFilter.tooLarge(limit);
            }
            return body;
        } catch (IOException broken) {
            throw new InvalidRequest("body", "is not valid gzip, although Content-Encoding declares it");
        }
    }

    private static byte[] inUtf8(byte[] body, @Nullable Charset named) {
        boolean marked = body.length > 1 && (body[0] == -1 && body[1] == -2 || body[0] == -2 && body[1] == -1);
        Charset charset = marked ? StandardCharsets.UTF_16 : Objects.requireNonNullElse(named, StandardCharsets.UTF_8);
        boolean wide = body.length > 1 && (body[0] == 0 || body[1] == 0);
        if (wide && !charset.name().matches("UTF-(16|32).*")) {
            throw new InvalidRequest("body", "looks like UTF-16 without a byte order mark" + ADVICE);
        }
        if (!wide && invalidLine(body, StandardCharsets.UTF_8) == 0) {
            if (isAmbiguous(body, charset)) {
                throw new InvalidRequest(
                        "body",
                        "is valid both as UTF-8 and as " + charset + "; send UTF-8, and name that in Content-Type");
            }
            return body;
        }
        int line = invalidLine(body, charset);
        if (line > 0) {
            throw new InvalidRequest("body", "is not " + charset + " in line " + line + ADVICE);
        }
        return new String(body, charset).getBytes(StandardCharsets.UTF_8);
    }

    /** Text in a code page can be valid UTF-8 by chance, as "SPÓŁKA" in windows-1250 is. */
    private static boolean isAmbiguous(byte[] utf8, Charset named) {
        return !DEFAULT_LABELS.contains(named.name())
                && invalidLine(utf8, StandardCharsets.US_ASCII) > 0
                && invalidLine(utf8, named) == 0;
    }

    /** @return 0 if all bytes are valid */
    private static int invalidLine(byte[] body, Charset charset) {
        ByteBuffer bytes = ByteBuffer.wrap(body);
        try {
            charset.newDecoder().decode(bytes);
            return 0;
        } catch (CharacterCodingException e) {
            return new String(body, 0, bytes.position(), charset).split("\n", -1).length;
        }
    }
}
