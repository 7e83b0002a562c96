package dev.paysaga.system.reports;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import javax.xml.stream.XMLStreamException;

/** Prints the test classes that took longest in the last build. */
public final class SlowTests {

    private static final int PRINTED = 25;

    private SlowTests() {}

    /** @param arguments the root of the checkout */
    public static void main(String[] arguments) throws IOException, XMLStreamException {
        List<TestReport> reports = TestReport.readAll(Path.of(arguments[0]));
        System.out.printf(
                Locale.ROOT,
                "%d test classes took %.0f s together, some of them in parallel. The slowest:%n",
                reports.size(),
                reports.stream().mapToDouble(TestReport::seconds).sum());
        reports.stream()
                .sorted(Comparator.comparingDouble(TestReport::seconds).reversed())
                .limit(PRINTED)
                .forEach(report -> System.out.printf(Locale.ROOT, "%6.0f s  %s%n", report.seconds(), report.name()));
    }
}
