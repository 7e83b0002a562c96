package dev.paysaga.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class OptionFileTest {

    @Test
    void files_can_name_other_files_and_themselves(@TempDir Path folder) throws IOException {
        Path shared = Files.writeString(folder.resolve("shared"), "'two words' @@literal # comment");
        Path own = folder.resolve("own");
        Files.writeString(own, "first '@" + shared + "' '@" + own + "' last");
        List<String> arguments = List.of("@" + own, "@" + shared);

        assertThat(OptionFile.expand(arguments))
                .containsExactly("first", "two words", "@literal", "last", "two words", "@literal")
                .isEqualTo(byPicocli(arguments));
    }

    @Test
    void an_at_sign_without_a_file_stays() {
        List<String> arguments = List.of("@", "@nobody");

        assertThat(OptionFile.expand(arguments)).isEqualTo(arguments).isEqualTo(byPicocli(arguments));
    }

    private static List<String> byPicocli(List<String> arguments) {
        return new CommandLine(CommandSpec.create())
                .setUnmatchedArgumentsAllowed(true)
                .parseArgs(arguments.toArray(String[]::new))
                .expandedArgs();
    }
}
