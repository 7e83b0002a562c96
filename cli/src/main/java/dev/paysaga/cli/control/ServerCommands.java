package dev.paysaga.cli.control;

import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.StackFailure;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists in the help the commands that deploy/server/server.sh runs, because a server has no Java. */
public final class ServerCommands {

    private ServerCommands() {}

    @Command(name = "install", description = "Installs Paysaga on this server, with Docker and HTTPS.")
    public static final class Install extends PaysagaCommand {

        @Option(names = "--domain")
        private @Nullable String domain;

        @Option(names = "--approval-limit")
        private List<String> limits = List.of();

        @Option(names = "--no-approval-limits")
        private boolean noLimits;

        @Option(names = {"--test-mode", "--live"})
        private boolean mode;

        @Override
        public Integer call() {
            throw new StackFailure("Run this command as: " + Layout.command("install"));
        }
    }

    @Command(name = "upgrade", description = "Backs up a server installation, then builds and starts this checkout.")
    public static final class Upgrade extends PaysagaCommand {

        @Override
        public Integer call() {
            throw new StackFailure("Run this command as: " + Layout.command("upgrade"));
        }
    }
}
