package dev.paysaga.notification.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paysaga.saga.web.FieldError;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;

/** Validates the headers that a merchant registers with an endpoint. Errors never repeat a value. */
final class HeaderRules {

    private static final int MOST_HEADERS = 10;
    private static final Pattern NAME = Pattern.compile("[\\w.-]{1,64}");
    private static final Pattern VALUE = Pattern.compile("[ -~]{1,4096}");
    private static final Pattern USERNAME = Pattern.compile("[^:\\p{Cc}]{0,256}");
    private static final Pattern PASSWORD = Pattern.compile("\\P{Cc}{0,1024}");

    /** These sign, frame or route the request. */
    private static final Pattern RESERVED = Pattern.compile(
            "(?i)(webhook|content|proxy)-.*|host|connection|keep-alive|transfer-encoding|te|trailer|upgrade|expect");

    private HeaderRules() {}

    /** Credentials for basic authentication (RFC 7617), sent in UTF-8. */
    record BasicAuth(@Nullable String username, @Nullable String password) {}

    /** The headers to send, by name. Adds what is wrong to {@code errors}. */
    static Map<String, String> check(
            @Nullable Map<String, @Nullable String> given, @Nullable BasicAuth login, List<FieldError> errors) {
        var headers = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        if (given != null && given.size() > MOST_HEADERS) {
            errors.add(new FieldError("headers", "must have at most " + MOST_HEADERS + " entries"));
        } else if (given != null) {
            given.keySet().forEach(name -> add(name.strip(), given.get(name), headers, errors));
        }
        if (login != null) {
            addLogin(login.username(), login.password(), headers, errors);
        }
        return Map.copyOf(headers);
    }

    private static void add(String name, @Nullable String value, Map<String, String> headers, List<FieldError> errors) {
        if (!NAME.matcher(name).matches()) {
            errors.add(new FieldError("headers", "must have names of 1 to 64 letters, digits, '.', '_' and '-'"));
        } else if (RESERVED.matcher(name).matches()) {
            errors.add(new FieldError("headers." + name, "is reserved"));
        } else if (value == null || !VALUE.matcher(value.strip()).matches()) {
            errors.add(new FieldError("headers." + name, "must be 1 to 4096 printable ASCII characters"));
        } else if (headers.put(name, value.strip()) != null) {
            errors.add(new FieldError("headers." + name, "is given twice"));
        }
    }

    private static void addLogin(
            @Nullable String username,
            @Nullable String password,
            Map<String, String> headers,
            List<FieldError> errors) {
        if (username == null || !USERNAME.matcher(username).matches()) {
            errors.add(new FieldError(
                    "basicAuth.username", "must be text of up to 256 characters, without ':' and control characters"));
        } else if (password == null || !PASSWORD.matcher(password).matches()) {
            errors.add(new FieldError(
                    "basicAuth.password", "must be text of up to 1024 characters, without control characters"));
        } else if (headers.containsKey(HttpHeaders.AUTHORIZATION)) {
            errors.add(new FieldError("basicAuth", "cannot be combined with an Authorization header"));
        } else {
            headers.put(HttpHeaders.AUTHORIZATION, "Basic " + HttpHeaders.encodeBasicAuth(username, password, UTF_8));
        }
    }
}
