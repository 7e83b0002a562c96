package dev.paysaga.console.shared;

import java.net.URI;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Settings for a service of the user's own. The embedded stack and docker-compose.yml set all of them.
 *
 * @param url base address, ending with a slash, of a service that the console shows while it runs; its absence is no failure
 * @param managementUrl address of that service's management port
 * @param topics regular expression for further topics, whose events appear on the page of the order that their key names
 */
@ConfigurationProperties("paysaga.console.guest")
public record GuestProperties(
        @Nullable URI url,
        @Nullable URI managementUrl,
        @Nullable Pattern topics) {

    public GuestProperties {
        if ((url == null) != (managementUrl == null)) {
            throw new IllegalArgumentException(
                    "Set both paysaga.console.guest.url and paysaga.console.guest.management-url, or neither.");
        }
    }
}
