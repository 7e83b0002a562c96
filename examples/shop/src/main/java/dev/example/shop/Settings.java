package dev.example.shop;

import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;

/**
 * The shop's settings. README.md lists their environment variables.
 *
 * @param publicUrl the shop's origin in a customer's browser, without a slash at the end
 * @param wallet the account that pays for wallet orders; a real shop takes that of the signed-in customer
 * @param demo whether pages link to the demo's console
 */
public record Settings(InetSocketAddress address, URI publicUrl, String wallet, Path data, boolean demo) {

    public static Settings from(Map<String, String> environment, boolean demo) {
        int port =
                Integer.parseInt(environment.getOrDefault("SHOP_PORT", "8088").strip());
        String url = environment.getOrDefault("SHOP_URL", "http://127.0.0.1:" + port);
        return new Settings(
                new InetSocketAddress(environment.getOrDefault("SHOP_ADDRESS", "127.0.0.1"), port),
                origin(url),
                environment.getOrDefault("SHOP_WALLET", "wallet-1"),
                Path.of(environment.getOrDefault("SHOP_DATA", "shop-data")),
                demo);
    }

    /** As browsers write it in the headers Origin and Host: in lower case, and without a default port. */
    private static URI origin(String url) {
        String origin = url.strip().toLowerCase(Locale.ROOT).replaceFirst("/$", "");
        return URI.create(origin.replaceFirst(origin.startsWith("https:") ? ":443$" : ":80$", ""));
    }

    /** @throws IllegalStateException if the variable is missing or blank */
    public static String required(Map<String, String> environment, String name) {
        String value = environment.getOrDefault(name, "").strip();
        if (value.isEmpty()) {
            throw new IllegalStateException("Set the environment variable " + name + ".");
        }
        return value;
    }
}
