package dev.paysaga.wire;

import static io.confluent.kafka.schemaregistry.client.SchemaRegistryClientConfig.BASIC_AUTH_CREDENTIALS_SOURCE;
import static io.confluent.kafka.schemaregistry.client.SchemaRegistryClientConfig.BEARER_AUTH_CREDENTIALS_SOURCE;
import static io.confluent.kafka.schemaregistry.client.SchemaRegistryClientConfig.BEARER_AUTH_TOKEN_CONFIG;
import static io.confluent.kafka.schemaregistry.client.SchemaRegistryClientConfig.CLIENT_NAMESPACE;
import static io.confluent.kafka.schemaregistry.client.SchemaRegistryClientConfig.HTTP_CONNECT_TIMEOUT_MS;
import static io.confluent.kafka.schemaregistry.client.SchemaRegistryClientConfig.HTTP_READ_TIMEOUT_MS;
import static io.confluent.kafka.schemaregistry.client.SchemaRegistryClientConfig.USER_INFO_CONFIG;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Addresses and settings for Confluent's client, which silently ignores credentials unless their source is named, too. */
final class RegistrySettings {

    /** Short, because a waiting call holds up a batch of events, which can be retried. */
    private static final Map<String, String> TIMEOUTS =
            Map.of(HTTP_CONNECT_TIMEOUT_MS, "1000", HTTP_READ_TIMEOUT_MS, "5000");

    private static final Pattern WITH_LOGIN = Pattern.compile("(https?://)(.+)@([^@]+)");

    private static final Pattern APICURIO = Pattern.compile("(.+)/ccompat/v\\d+/?");

    private final List<String> urls = new ArrayList<>();
    private final Map<String, String> properties = new HashMap<>(TIMEOUTS);

    RegistrySettings(String registryUrl, Map<String, String> given) {
        // The client reads TLS settings only with its prefix. Secrets from files often end with a line break.
        given.forEach((name, value) ->
                properties.put(name.startsWith("ssl.") ? CLIENT_NAMESPACE + name : name, value.strip()));
        for (String url : registryUrl.split(",", -1)) {
            if (!url.isBlank()) {
                addUrl(url.strip());
            }
        }
        nameSource(BASIC_AUTH_CREDENTIALS_SOURCE, USER_INFO_CONFIG, List.of("USER_INFO"));
        nameSource(BEARER_AUTH_CREDENTIALS_SOURCE, BEARER_AUTH_TOKEN_CONFIG, List.of("STATIC_TOKEN", "CUSTOM"));
    }

    List<String> urls() {
        return urls;
    }

    boolean isInMemory() {
        return urls.stream().anyMatch(url -> url.startsWith("mock://"));
    }

    /** The addresses of Apicurio's own API; empty for another registry. */
    List<String> apicurioUrls() {
        return urls.stream()
                .map(APICURIO::matcher)
                .filter(Matcher::matches)
                .map(url -> url.group(1) + "/registry/v3")
                .toList();
    }

    Map<String, String> properties() {
        return properties;
    }

    /** Moves a login out of the URL, because the client logs its URLs. */
    private void addUrl(String url) {
        Matcher login = WITH_LOGIN.matcher(url);
        if (!login.matches()) {
            urls.add(url);
            return;
        }
        urls.add(login.group(1) + login.group(3));
        String escaped = login.group(2).replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B");
        properties.putIfAbsent(USER_INFO_CONFIG, URLDecoder.decode(escaped, StandardCharsets.UTF_8));
        properties.remove(BASIC_AUTH_CREDENTIALS_SOURCE, "URL");
    }

    private void nameSource(String source, String secret, List<String> supported) {
        if (properties.containsKey(secret)) {
            properties.putIfAbsent(source, supported.getFirst());
        }
        String chosen = properties.get(source);
        if (chosen != null && !supported.contains(chosen)) {
            throw new IllegalArgumentException(source + " must be " + String.join(" or ", supported));
        }
    }
}
