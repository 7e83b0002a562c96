package dev.paysaga.saga.idempotency;

import dev.paysaga.saga.web.Problem;
import java.util.List;
import java.util.regex.Pattern;
import org.springframework.http.HttpStatus;

/**
 * An idempotency key.
 *
 * @param scope its owner; equal values of two owners are different keys
 * @param value 1 to 255 visible ASCII characters
 */
record IdempotencyKey(String scope, String value) {

    static final String HEADER = "Idempotency-Key";

    private static final int MAX_LENGTH = 255;

    /** Parameters of RFC 9651, 3.1.2. The draft defines none, and unknown ones are ignored. */
    private static final Pattern PARAMETERS =
            Pattern.compile("( *; *[a-z*][a-z0-9_.*-]*(=(\"[^\"]*\"|[^ ;,\"]+))?){0,8}");

    /**
     * Reads the header. draft-ietf-httpapi-idempotency-key-header-07, 2.1 makes it a structured-field string
     * ({@code "abc"}, RFC 9651, 3.3.3), most clients send it without quotes ({@code abc}): both are the same key.
     *
     * @param lines the header's lines as received
     * @throws Problem 400 {@code idempotency-key-missing} or {@code idempotency-key-malformed}
     */
    static String parse(List<String> lines) {
        if (lines.isEmpty()) {
            throw Problem.of(
                    HttpStatus.BAD_REQUEST,
                    "idempotency-key-missing",
                    "Send an Idempotency-Key, such as a new UUID, and the same key with every retry of this request.");
        }
        if (lines.size() > 1) {
            throw malformed();
        }
        String line = lines.getFirst().strip();
        String value = line.startsWith("\"") ? unquoted(line) : line;
        if (value.isEmpty() || value.length() > MAX_LENGTH || !value.chars().allMatch(c -> c > ' ' && c < 0x7f)) {
            throw malformed();
        }
        return value;
    }

    private static String unquoted(String line) {
        StringBuilder value = new StringBuilder();
        for (int i = 1; i < line.length(); i++) {
            char c = line.charAt(i);
            if (c == '"') {
                if (PARAMETERS.matcher(line.substring(i + 1)).matches()) {
                    return value.toString();
                }
                throw malformed(); // a list, or a stray quote
            }
            if (c == '\\') {
                c = ++i < line.length() ? line.charAt(i) : 0;
                if (c != '"' && c != '\\') {
                    throw malformed();
                }
            }
            value.append(c);
        }
        throw malformed(); // no closing quote
    }

    private static Problem malformed() {
        return Problem.of(
                HttpStatus.BAD_REQUEST,
                "idempotency-key-malformed",
                "The Idempotency-Key must be one value of 1 to 255 visible ASCII characters, with or without double quotes.");
    }
}
