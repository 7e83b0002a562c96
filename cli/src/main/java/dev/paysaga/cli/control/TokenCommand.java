package dev.paysaga.cli.control;

import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.ScopeOption;
import dev.paysaga.cli.command.Terminal;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "token", description = "Prints a bearer token for the local stack.")
public final class TokenCommand extends PaysagaCommand {

    @Option(
            names = "--merchant",
            paramLabel = "M",
            description = "The token's merchant. Omit it for an operator's token.")
    private @Nullable String merchant;

    @Mixin
    private ScopeOption scopes = new ScopeOption();

    @Option(
            names = "--subject",
            paramLabel = "NAME",
            description = "The person, for example a second approver. Default: the merchant, or operator.")
    private @Nullable String person;

    @Override
    public Integer call() {
        String subject = person != null ? person : merchant == null ? "operator" : merchant;
        Terminal.OUT.println(system().secrets().token(subject, merchant, scopes.values()));
        return 0;
    }
}
