package dev.paysaga.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

final class DemoCommandTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --verbose         | true  | All is well | ./paysaga down
            --once            | true  | All is well | ./paysaga up
            --once            | false | NOT WELL    | ./paysaga up
            --against=compose | true  | All is well | docker compose down
            """)
    void the_demo_ends_with_its_verdict_and_the_next_command(String option, boolean good, String verdict, String next) {
        var demo = new DemoCommand();
        new CommandLine(demo).setCaseInsensitiveEnumValuesAllowed(true).parseArgs(option);

        String ending = demo.ending(good, 1);

        assertThat(ending.strip()).hasLineCount(2).startsWith(verdict).endsWith(": " + next);
    }
}
