package dev.paysaga.system.reports;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.xml.stream.XMLStreamException;

/** Fails a build that has skipped a test which {@code .ci/allowed-skips.txt} does not list. */
public final class SkippedTests {

    private SkippedTests() {}

    /** @param arguments the root of the checkout */
    public static void main(String[] arguments) throws IOException, XMLStreamException {
        List<String> problems = problems(Path.of(arguments[0]));
        problems.forEach(System.err::println);
        System.exit(problems.isEmpty() ? 0 : 1);
    }

    static List<String> problems(Path root) throws IOException, XMLStreamException {
        List<TestReport> reports = TestReport.readAll(root);
        if (reports.isEmpty()) {
            return List.of("There is no test report under " + root + ".");
        }
        // An entry without a reason allows nothing.
        List<String> allowed = Files.readAllLines(root.resolve(".ci/allowed-skips.txt")).stream()
                .map(line -> line.strip().split("\\s+", 2))
                .filter(words -> words.length == 2)
                .map(words -> words[0])
                .toList();
        return reports.stream()
                .flatMap(report -> report.skips().stream())
                .filter(skip -> !allowed.contains(skip.type()) && !allowed.contains(skip.type() + "#" + skip.method()))
                .map(skip -> skip.type() + "#" + skip.method() + " was skipped (" + skip.reason()
                        + "). Make it run, or list it with its reason in .ci/allowed-skips.txt.")
                .distinct()
                .toList();
    }
}
