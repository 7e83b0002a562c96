package dev.paysaga.system.reports;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * What Surefire or Failsafe has reported about one test class.
 *
 * @param name without the package
 */
record TestReport(String name, double seconds, List<Skip> skips) {

    /** @param type the outermost class, without its package */
    record Skip(String type, String method, String reason) {}

    /** The reports of all modules under this folder. */
    static List<TestReport> readAll(Path root) throws IOException, XMLStreamException {
        var reports = new ArrayList<TestReport>();
        for (Path folder : reportFolders(root)) {
            try (var files = Files.newDirectoryStream(folder, "TEST-*.xml")) {
                for (Path file : files) {
                    reports.add(read(file));
                }
            }
        }
        return reports;
    }

    /** Does not descend into {@code target}, where tests keep databases and builds of earlier releases. */
    private static List<Path> reportFolders(Path folder) throws IOException {
        String name = String.valueOf(folder.getFileName());
        if (name.equals("target")) {
            return Stream.of("surefire-reports", "failsafe-reports")
                    .map(folder::resolve)
                    .filter(Files::isDirectory)
                    .toList();
        }
        var found = new ArrayList<Path>();
        try (var children = Files.newDirectoryStream(
                folder,
                child -> Files.isDirectory(child)
                        && !child.getFileName().toString().matches("src|\\..*"))) {
            for (Path child : children) {
                found.addAll(reportFolders(child));
            }
        }
        return found;
    }

    private static TestReport read(Path file) throws IOException, XMLStreamException {
        String name = "";
        String type = "";
        String method = "";
        double seconds = 0;
        var skips = new ArrayList<Skip>();
        try (InputStream in = Files.newInputStream(file)) {
            XMLStreamReader xml = XMLInputFactory.newDefaultFactory().createXMLStreamReader(in);
            while (xml.hasNext()) {
                if (xml.next() != XMLStreamConstants.START_ELEMENT) {
                    continue;
                }
                switch (xml.getLocalName()) {
                    case "testsuite" -> {
                        name = attribute(xml, "name").replaceFirst(".*\\.", "");
                        seconds = Double.parseDouble(attribute(xml, "time"));
                    }
                    case "testcase" -> {
                        type = attribute(xml, "classname").replaceAll(".*\\.|\\$.*", "");
                        method = attribute(xml, "name").replaceFirst("\\W.*", "");
                    }
                    case "skipped" -> {
                        String reason = attribute(xml, "message") + xml.getElementText();
                        skips.add(new Skip(
                                type, method, reason.lines().findFirst().orElse("no reason")));
                    }
                    default -> {}
                }
            }
        }
        return new TestReport(name, seconds, skips);
    }

    private static String attribute(XMLStreamReader xml, String name) {
        return Objects.requireNonNullElse(xml.getAttributeValue(null, name), "");
    }
}
