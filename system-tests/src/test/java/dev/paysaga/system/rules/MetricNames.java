package dev.paysaga.system.rules;

import dev.paysaga.system.Repository;
import io.micrometer.core.instrument.Meter;
import io.micrometer.prometheusmetrics.PrometheusNamingConvention;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The names of all metrics. They are read from the sources, because only a running service has them. */
final class MetricNames {

    private static final String JAVA = "{**/src/main/java/dev/paysaga/**.java,examples/shop/src/main/**.java}";

    /** The kind, the literal name or prefix, a {@code name} parameter, and the remaining calls of a meter's builder. */
    private static final Pattern METER = Pattern.compile(
            "(?s)\\b(Counter|Gauge|Timer|DistributionSummary)\\.builder\\(\\s*(?:\"([^\"]+)\")?( \\+ name|name)?(.*?)\\.register\\(");

    private static final Pattern GAUGE_HELPER_CALL = Pattern.compile("\\bgauge\\(\\s*\\w+,\\s*\"([^\"]+)\"");
    private static final Pattern BASE_UNIT = Pattern.compile("\\.baseUnit\\(\"(\\w+)\"");

    private MetricNames() {}

    /** As Prometheus shows them. */
    static SortedSet<String> all() throws IOException {
        var names = new TreeSet<String>();
        for (Path file : Repository.sources(JAVA)) {
            String source = Files.readString(file);
            for (MatchResult meter : METER.matcher(source).results().toList()) {
                meterNames(meter, source).forEach(name -> names.add(prometheusName(name, meter)));
            }
        }
        return names;
    }

    private static List<String> meterNames(MatchResult meter, String source) {
        String literal = meter.group(2) == null ? "" : meter.group(2);
        List<String> endings = meter.group(3) == null ? List.of("") : find(GAUGE_HELPER_CALL, source);
        List<String> names = endings.stream().map(ending -> literal + ending).toList();
        if (names.isEmpty() || names.contains("")) {
            throw new IllegalStateException(
                    "Cannot find the name of this meter. Write it as a literal: " + meter.group());
        }
        return names;
    }

    private static String prometheusName(String name, MatchResult meter) {
        Meter.Type type = switch (meter.group(1)) {
            case "Counter" -> Meter.Type.COUNTER;
            case "Gauge" -> Meter.Type.GAUGE;
            case "Timer" -> Meter.Type.TIMER;
            default -> Meter.Type.DISTRIBUTION_SUMMARY;
        };
        String unit = find(BASE_UNIT, meter.group(4)).stream().findFirst().orElse(null);
        return new PrometheusNamingConvention().name(name, type, unit) + (type == Meter.Type.COUNTER ? "_total" : "");
    }

    private static List<String> find(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }
}
