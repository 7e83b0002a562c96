package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the commands of a page in docs/learn in one shell, and compares their output with the page. */
@OnSharedStack
class TutorialIT {

    /** Commands, their output if the page shows it, and another possible output if the next paragraph names one. */
    private static final Pattern STEP = Pattern.compile(
            "```sh\n([^`]+)```\n(?:\n```text\n([^`]+)```)?" + "(?:\n\n(?:.+\n)*?.*the only line is `([^`]+)`)?");

    private static final String END_OF_STEP = "end-of-step";

    @ParameterizedTest
    @CsvSource({"tutorial.md, 6", "tour.md, 4"})
    void the_commands_print_what_the_page_shows(String page, int leastOutputs) throws IOException {
        assumeTrue(SharedStack.PAYSAGA.program("jq", "--version").code() == 0, "jq is not installed");
        List<MatchResult> steps = STEP.matcher(Files.readString(Repository.ROOT.resolve("docs/learn/" + page)))
                .results()
                .toList();
        String script = steps.stream()
                .map(step -> step.group(1) + "echo " + END_OF_STEP + "\n")
                .collect(
                        Collectors.joining("", "set -e\ntrap 'kill $(jobs -p) 2> /dev/null || true; wait' EXIT\n", ""));

        CommandLine.Result result = SharedStack.PAYSAGA.program("bash", "-c", script);

        System.out.println(result.output());
        assertThat(result.code()).as(result.output()).isZero();
        assertThat(steps).filteredOn(step -> step.group(2) != null).hasSizeGreaterThanOrEqualTo(leastOutputs);
        String[] outputs = result.output().replace("\r", "").split(END_OF_STEP + "\n", -1);
        for (int i = 0; i < steps.size(); i++) {
            if (steps.get(i).group(2) != null) {
                assertThat(outputs[i]).as(steps.get(i).group(1)).matches(possibleOutputs(steps.get(i)));
            }
        }
    }

    private static String possibleOutputs(MatchResult step) {
        return pattern(step.group(2)) + (step.group(3) == null ? "" : "|" + pattern(step.group(3) + "\n"));
    }

    /** An ellipsis stands for any text within its line. */
    private static String pattern(String shown) {
        return Stream.of(shown.split("…", -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
    }
}
