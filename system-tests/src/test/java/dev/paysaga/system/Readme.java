package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.client.Merchant;
import dev.paysaga.cli.client.Services;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs the {@code ./paysaga} commands of the README and docs/operate/commands.md as printed, from the repository's root. */
final class Readme {

    /** At the start of a line, up to an explanation or a comment. */
    private static final Pattern COMMAND = Pattern.compile("(?m)^ *\\./paysaga (.+?)(?: {2}| #|$)");

    private Readme() {}

    /** The arguments of each command, in the order of the pages. */
    static List<List<String>> commands() throws IOException {
        return Stream.concat(commandsOf("README.md"), commandsOf("docs/operate/commands.md"))
                .toList();
    }

    private static Stream<List<String>> commandsOf(String page) throws IOException {
        return COMMAND.matcher(Files.readString(Repository.ROOT.resolve(page)))
                .results()
                .map(match -> List.of(match.group(1).split(" ")));
    }

    static void check(CommandLine paysaga, List<String> command) {
        String[] arguments = command.toArray(String[]::new);
        switch (command.getFirst()) {
            case "publish" -> assertThat(paysaga.succeed(arguments)).contains("1 of 1 orders accepted: 1 PAID.");
            case "hooks" -> assertThat(paysaga.firstLine(arguments)).startsWith("Receiving the webhooks of");
            case "tail" -> assertThat(firstEvent(paysaga, arguments)).contains("\"topic\":");
            default -> paysaga.succeed(arguments);
        }
    }

    /** The command prints only new events, and says when it is ready for them. */
    private static String firstEvent(CommandLine paysaga, String[] arguments) {
        Merchant merchant = new Services(paysaga.stack()).merchant("m-" + UUID.randomUUID());
        return paysaga.secondLine(
                first -> {
                    assertThat(first).startsWith("Waiting for new events on ");
                    merchant.place(Merchant.order("T-1", "alice", "EUR", "tea", 1, 100));
                },
                arguments);
    }
}
