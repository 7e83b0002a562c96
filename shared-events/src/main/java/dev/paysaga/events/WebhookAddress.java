package dev.paysaga.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.IDN;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Which URLs can get webhooks: one rule for endpoints and for the {@code notifyUrl} of an order. The IP addresses of the host are
 * checked when a connection is made.
 */
public final class WebhookAddress {

    /** Maximum length of a URL, before and after encoding. */
    public static final int LONGEST = 2048;

    /** One address, without a subject or further recipients. The escapes are those that {@link #parse} writes. */
    private static final Pattern MAIL = Pattern.compile(
            "(?i)mailto:(?:[a-z0-9.!#$'*+/=^_`{|}~-]|%(?:23|5E|60|7[BCD]))++@[a-z0-9-]+(?:\\.[a-z0-9-]+)*+");

    /** Scheme, host, port, path and query. */
    private static final Pattern WEB = Pattern.compile("(?is)(https?://)([^/?]*?)(:[^]/?:]*|)(/[^?]*|)(\\?.*|)");

    private static final Pattern PADDING = Pattern.compile("^[\\s\\p{Z}\\p{Cf}]+|[\\s\\p{Z}\\p{Cf}]+$");
    private static final Pattern MISTAKE = Pattern.compile("[\\p{Z}\\p{C}\\\\]");
    private static final Pattern LONE_PERCENT = Pattern.compile("%(?!\\p{XDigit}{2})");

    /** Java's TLS refuses host names with other characters, the underscore among them. */
    private static final Pattern NOT_IN_HOST = Pattern.compile("[\\p{ASCII}&&[^A-Za-z0-9.:\\[\\]-]]");

    /** {@link IDN} maps these to another domain than registries do (Unicode TS 46, "deviation characters"). */
    private static final Pattern DEVIATION = Pattern.compile("[ßẞς]");

    private static final Pattern TO_ENCODE = Pattern.compile("[\\P{ASCII}\"#<>^`{|}]");
    private static final int HTTPS = 443;
    private static final int FIRST_UNPRIVILEGED_PORT = 1024;

    private WebhookAddress() {}

    /**
     * Checks a URL.
     *
     * @param insecure whether plain HTTP is allowed, as in development
     * @return the rest of a sentence that begins with the field's name; empty if the URL is valid
     */
    public static Optional<String> refusal(@Nullable String url, boolean insecure) {
        if (url == null) {
            return Optional.of("is required");
        }
        try {
            parse(url, insecure);
            return Optional.empty();
        } catch (IllegalArgumentException refused) {
            return Optional.of(String.valueOf(refused.getMessage()));
        }
    }

    /**
     * The URL to call: without white space around it, with its host in Punycode, and percent-encoded.
     *
     * @param insecure whether plain HTTP is allowed
     * @throws IllegalArgumentException with the {@link #refusal} as its message
     */
    public static URI parse(String typed, boolean insecure) {
        require(typed.length() <= LONGEST, "must be at most " + LONGEST + " characters long");
        String url = PADDING.matcher(typed).replaceAll("");
        URI parsed = url.regionMatches(true, 0, "mailto:", 0, 7) ? mail(url) : web(url, insecure);
        require(parsed.toString().length() <= LONGEST, "must be at most " + LONGEST + " characters long once encoded");
        return parsed;
    }

    /** Whether this is a {@code mailto:} address. */
    public static boolean isMail(URI url) {
        return "mailto".equalsIgnoreCase(url.getScheme());
    }

    private static URI mail(String url) {
        require(MAIL.matcher(url).matches(), "must name one address, such as mailto:shop@shop.example");
        return URI.create(encoded(url));
    }

    private static URI web(String url, boolean insecure) {
        Matcher parts = WEB.matcher(url);
        require(
                parts.matches() && (insecure || parts.group(1).equalsIgnoreCase("https://")),
                "must begin with https://");
        String host = parts.group(2);
        require(!(host + parts.group(3)).contains("@"), "must not contain a user or password");
        require(!url.contains("#"), "must not contain a fragment (#)");
        require(!host.isEmpty(), "must name a host");
        refuse(MISTAKE, url, "must not contain ", "");
        refuse(NOT_IN_HOST, host, "must not contain ", " in its host");
        refuse(DEVIATION, host, "must have its host in Punycode (xn--), as it contains ", "");
        require(!LONE_PERCENT.matcher(url).find(), "must have %25 for a percent sign");
        String path = parts.group(4).replace("[", "%5B").replace("]", "%5D");
        URI parsed;
        try {
            String ascii = host.startsWith("[") ? host : IDN.toASCII(host, IDN.USE_STD3_ASCII_RULES);
            parsed = new URI(parts.group(1) + ascii + parts.group(3) + encoded(path + parts.group(5)))
                    .parseServerAuthority();
        } catch (URISyntaxException | IllegalArgumentException e) {
            throw new IllegalArgumentException("must be a URL such as https://shop.example/hooks", e);
        }
        int port = parsed.getPort();
        require(
                port == -1 || port == HTTPS || (port >= FIRST_UNPRIVILEGED_PORT && port <= 0xFFFF),
                "must have port 443 or one from 1024 to 65535");
        return parsed;
    }

    private static String encoded(String text) {
        return TO_ENCODE.matcher(text).replaceAll(found -> URLEncoder.encode(found.group(), UTF_8));
    }

    /** Names the first forbidden character between {@code before} and {@code after}. */
    private static void refuse(Pattern forbidden, String text, String before, String after) {
        Matcher found = forbidden.matcher(text);
        if (found.find()) {
            String character = found.group();
            String code = "U+%04X".formatted(character.codePointAt(0));
            String name = character.matches("\\p{C}") ? code : "\"" + character + "\" (" + code + ")";
            throw new IllegalArgumentException(before + name + after);
        }
    }

    private static void require(boolean met, String refusal) {
        if (!met) {
            throw new IllegalArgumentException(refusal);
        }
    }
}
