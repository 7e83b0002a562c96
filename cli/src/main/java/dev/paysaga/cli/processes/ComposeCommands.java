package dev.paysaga.cli.processes;

/** The commands for a user of {@code docker compose up}, who may have no JDK. */
public final class ComposeCommands {

    /** In place of {@code ./paysaga}, with the space after it. */
    public static final String RUN = "docker compose run --rm paysaga ";

    private ComposeCommands() {}

    /** Replaces the {@code ./paysaga} commands in a message. */
    public static String translate(String text) {
        return text.replaceAll("\\./paysaga up\\b", "docker compose up --detach")
                .replaceAll("\\./paysaga (?=(logs|down|start|restart|kill)\\b)", "docker compose ")
                .replace("./paysaga ", RUN);
    }
}
