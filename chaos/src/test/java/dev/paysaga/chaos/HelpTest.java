package dev.paysaga.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.Main;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

final class HelpTest {

    private final CommandLine paysaga = Main.commandLine();

    @Test
    void each_command_is_listed_once_in_a_group() {
        String help = paysaga.getUsageMessage(Ansi.OFF);

        assertThat(help)
                .containsSubsequence("Try it:", "demo", "Keep the books:", "journal")
                .doesNotContain("Other:");
        assertThat(paysaga.getSubcommands().keySet())
                // Only docker-compose.yml runs it.
                .filteredOn(name -> !name.equals("narrate"))
                .allSatisfy(name -> assertThat(help).containsOnlyOnce("\n  " + name + " "));
    }

    @Test
    void only_the_help_of_up_lists_the_ports() {
        assertThat(paysaga.getUsageMessage(Ansi.OFF)).doesNotContain("PAYSAGA_ORDER_PORT");
        assertThat(paysaga.getSubcommands().get("up").getUsageMessage(Ansi.OFF)).contains("PAYSAGA_ORDER_PORT");
    }
}
