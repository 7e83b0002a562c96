package dev.paysaga.cli.command;

import dev.paysaga.cli.processes.StackFailure;
import dev.paysaga.reconciliation.Statements;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** How to reach the services of a deployed system. */
public final class ServiceOptions {

    public static final String TOKEN_VARIABLE = "PAYSAGA_TOKEN";

    /** RFC 6750, section 2.1; also as copied from a header or from JSON. */
    private static final Pattern TOKEN = Pattern.compile("(?i)(?:Bearer +)?\"?([\\w.~+/=-]+)\"?");

    @Option(
            names = "--service",
            split = ",",
            paramLabel = "NAME=URL",
            description = "Check a deployed system: the base URLs of order, inventory, account and notification.")
    private Map<String, String> urls = new HashMap<>();

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "A file with a bearer token of scope ops:read. Default: the variable " + TOKEN_VARIABLE + ".")
    private @Nullable Path tokenFile;

    public boolean isGiven() {
        return !urls.isEmpty() || tokenFile != null;
    }

    /** @throws StackFailure if an address or the token is missing or malformed */
    public Statements statements() {
        if (!urls.keySet().equals(Set.copyOf(Statements.SERVICES))) {
            throw new StackFailure(
                    "--service needs NAME=URL for each of " + Statements.SERVICES + ", but has " + urls.keySet() + ".");
        }
        var addresses = new HashMap<String, URI>();
        urls.forEach((name, url) -> addresses.put(name, address(name, url.strip())));
        return new Statements(addresses, tokens(tokenFile));
    }

    public static URI address(String service, String url) {
        try {
            if (url.matches("(?i)https?://[^/@?#]+(/[^?#]*)?")) {
                return new URI(url.replaceFirst("/*$", "/"));
            }
        } catch (URISyntaxException e) {
            // Reported below, without the URL: it can contain a password.
        }
        throw new StackFailure("--service " + service + " must be a URL such as https://pay.example/" + service
                + ", without a login or a query.");
    }

    /** A file is read for each request, because a long check can outlast a token. A pipe can be read only once. */
    public static Supplier<String> tokens(@Nullable Path tokenFile) {
        String first = token(tokenFile);
        return tokenFile != null && Files.isRegularFile(tokenFile) ? () -> token(tokenFile) : () -> first;
    }

    private static String token(@Nullable Path tokenFile) {
        String text = tokenFile == null ? System.getenv(TOKEN_VARIABLE) : OptionFile.read("--token-file", tokenFile);
        if (text == null || text.isBlank()) {
            throw new StackFailure("The token is missing or empty. Set " + TOKEN_VARIABLE + " or --token-file.");
        }
        Matcher token = TOKEN.matcher(text.strip());
        if (!token.matches()) {
            throw new StackFailure((tokenFile == null ? TOKEN_VARIABLE : "--token-file")
                    + " must contain only the token, on one line.");
        }
        return token.group(1);
    }
}
