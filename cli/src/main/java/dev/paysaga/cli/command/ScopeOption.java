package dev.paysaga.cli.command;

import java.util.List;
import picocli.CommandLine.Option;

/** The scopes of a token or an API key. */
public final class ScopeOption {

    @Option(
            names = "--scope",
            arity = "1..*",
            split = "[ ,]",
            required = true,
            paramLabel = "S",
            description = "orders:write orders:read stock:write accounts:write accounts:read notifications:write"
                    + " providers:write; for a token also ops")
    private List<String> scopes = List.of();

    public List<String> values() {
        return scopes.stream().filter(scope -> !scope.isEmpty()).toList();
    }
}
