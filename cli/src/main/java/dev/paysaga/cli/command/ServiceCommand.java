package dev.paysaga.cli.command;

import dev.paysaga.cli.client.OperatorClient;
import dev.paysaga.cli.processes.StackFailure;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** A command that calls one service, in the local stack or in a deployed system. */
public abstract class ServiceCommand extends PaysagaCommand {

    /** Tests replace it. */
    public PrintStream out = Terminal.OUT;

    private final String service;

    /** Not an annotation, because its help names the service. */
    private final OptionSpec urlOption;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "With --service: a file with an operator's token. Default: the variable "
                    + ServiceOptions.TOKEN_VARIABLE + ".")
    private @Nullable Path tokenFile;

    private @Nullable Supplier<String> tokens;

    /** @param address what the URL must be, for the help */
    protected ServiceCommand(String service, String address) {
        this.service = service;
        this.urlOption = OptionSpec.builder("--service")
                .type(Map.class)
                .auxiliaryTypes(String.class, String.class)
                .splitRegex(",")
                .paramLabel(service + "=URL")
                .description("Use a deployed system: " + address + ".")
                .build();
    }

    @Spec
    final void addUrlOption(CommandSpec spec) {
        spec.addOption(urlOption);
    }

    /** The client for the local stack. */
    protected abstract OperatorClient localClient(String name);

    protected final OperatorClient client() {
        return client(service);
    }

    protected final OperatorClient client(String name) {
        if (isLocal()) {
            return localClient(name);
        }
        String url = urls().get(name);
        if (url == null) {
            throw new StackFailure("A deployed system needs --service " + name + "=URL.");
        }
        return new OperatorClient(name, ServiceOptions.address(name, url.strip()), tokens());
    }

    protected final boolean isLocal() {
        return urls().isEmpty() && tokenFile == null;
    }

    /** The values of {@code --service}, by name. */
    protected final Map<String, String> urls() {
        Map<String, String> urls = urlOption.getValue();
        return urls == null ? Map.of() : urls;
    }

    /** A pipe can be read only once. */
    private Supplier<String> tokens() {
        if (tokens == null) {
            tokens = ServiceOptions.tokens(tokenFile);
        }
        return tokens;
    }
}
