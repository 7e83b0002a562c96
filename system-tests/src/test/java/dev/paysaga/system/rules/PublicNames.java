package dev.paysaga.system.rules;

import dev.paysaga.cli.Main;
import dev.paysaga.cli.processes.Ports;
import dev.paysaga.system.Repository;
import io.micrometer.core.instrument.Meter;
import io.micrometer.prometheusmetrics.PrometheusNamingConvention;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The names that users write in scripts, settings and dashboards, one per line. Names that only a running service or a shell script
 * has are read from the sources.
 */
final class PublicNames {

    private static final String JAVA = "{**/src/main/java/dev/paysaga/**.java,examples/shop/src/main/**.java}";
    private static final String SERVER_SCRIPTS = "**/server/*.sh";

    /** Values that Paysaga's scripts pass to its own programs, and variables that only set a listed property. */
    private static final Pattern UNLISTED = Pattern.compile("paysaga\\.(command|home|state)"
            + "|PAYSAGA_(BUILT|CADDYFILE_CHECKSUM|CONTAINERS|FILES|HOST_SOCKETS|IMAGE_TAG|LOCAL_DOMAIN|MIGRATIONS|OWNER)"
            + "|PAYSAGA_(CONSOLE_(\\w+URL|DISK)|RECONCILIATION_\\w+|WEBHOOKS_\\w+)");

    private static final Pattern SHELL_FUNCTION = Pattern.compile("(?ms)^([a-z]+)\\w*\\(\\) \\{$(.*?)^}$");

    /** The patterns of a {@code case} branch that does not refuse them, or a flag that an argument is compared with. */
    private static final Pattern SHELL_ARGUMENTS =
            Pattern.compile("(?m)(?:^ +|\" !?= (?=--))([a-z-]+(?: \\| [a-z-]+)*)(?:\\)(?! fail )| ])");

    private static final Pattern PROPERTY_READ =
            Pattern.compile("(?:Property\\((?:name = )?|\\.bind\\(|\\.getLong\\(|@Value\\()\\s*\"(?:\\$\\{)?"
                    + "((?:saga|paysaga|order|inventory|account|notification)\\.[a-z.-]+)");

    private static final Pattern VARIABLE_IN_JAVA = Pattern.compile("\"(PAYSAGA_\\w+)\"");
    private static final Pattern VARIABLE_IN_SCRIPT = Pattern.compile("(?:\\$\\{?|\\(setting )(PAYSAGA_\\w+)");

    /** The kind, the literal name or prefix, a {@code name} parameter, and the remaining calls of a meter's builder. */
    private static final Pattern METER = Pattern.compile(
            "(?s)\\b(Counter|Gauge|Timer|DistributionSummary)\\.builder\\(\\s*(?:\"([^\"]+)\")?( \\+ name|name)?(.*?)\\.register\\(");

    private static final Pattern GAUGE_HELPER_CALL = Pattern.compile("\\bgauge\\(\\s*\\w+,\\s*\"([^\"]+)\"");
    private static final Pattern BASE_UNIT = Pattern.compile("\\.baseUnit\\(\"(\\w+)\"");
    private static final Pattern TAGS = Pattern.compile("\\.tags?\\((.*)\\)");
    private static final Pattern TAG_KEY = Pattern.compile("\"(\\w+)\", [^,]+");

    private PublicNames() {}

    /** Commands, flags, parameters and their enumerated values. Lines with {@code server:} are those of the server's script. */
    static SortedSet<String> commands() throws IOException {
        var lines = new TreeSet<String>();
        addCommand("paysaga", Main.commandLine().getCommandSpec(), lines);
        for (String script : read(SERVER_SCRIPTS)) {
            for (MatchResult function : SHELL_FUNCTION.matcher(script).results().toList()) {
                // The function "main" chooses the command; the name of each other one begins with its command.
                boolean main = function.group(1).equals("main");
                find(SHELL_ARGUMENTS, function.group(2)).stream()
                        .flatMap(patterns -> Pattern.compile(" \\| ").splitAsStream(patterns))
                        .filter(word -> main || word.startsWith("-"))
                        .forEach(word -> lines.add("server: paysaga " + (main ? "" : function.group(1) + " ") + word));
            }
        }
        return lines;
    }

    private static void addCommand(String command, CommandSpec spec, Set<String> lines) {
        lines.add(command);
        for (OptionSpec option : spec.options()) {
            for (String name : option.names()) {
                addArgument(command + " " + name, option, lines);
            }
        }
        spec.negatedOptionsMap().keySet().forEach(name -> lines.add(command + " " + name));
        spec.positionalParameters()
                .forEach(parameter ->
                        addArgument(command + " $" + (parameter.index().min() + 1), parameter, lines));
        spec.subcommands().forEach((name, sub) -> addCommand(command + " " + name, sub.getCommandSpec(), lines));
    }

    private static void addArgument(String line, ArgSpec argument, Set<String> lines) {
        lines.add(line);
        if (argument.completionCandidates() != null) {
            argument.completionCandidates().forEach(value -> lines.add(line + "=" + value.toLowerCase(Locale.ROOT)));
        }
    }

    /** The properties of the configuration metadata, those that code reads by name, and the environment variables. */
    static SortedSet<String> properties() throws IOException {
        var names = new TreeSet<>(ConfigurationDocument.names());
        for (String source : read(JAVA)) {
            names.addAll(find(PROPERTY_READ, source));
            names.addAll(find(VARIABLE_IN_JAVA, source));
        }
        for (String script :
                read("{paysaga,docker-compose*.yml,**/server/*.yml,**/containers/*.sh," + SERVER_SCRIPTS + "}")) {
            names.addAll(find(VARIABLE_IN_SCRIPT, script));
        }
        Ports.from(Map.of()).all().forEach(port -> names.add(port.variable()));
        names.removeIf(UNLISTED.asMatchPredicate());
        return names;
    }

    /** Each metric as Prometheus names it, and a line {@code metric{tag}} for each of its tags. */
    static SortedSet<String> metrics() throws IOException {
        var lines = new TreeSet<String>();
        for (String source : read(JAVA)) {
            for (MatchResult meter : METER.matcher(source).results().toList()) {
                for (String name : meterNames(meter, source)) {
                    String metric = prometheusName(name, meter);
                    lines.add(metric);
                    find(TAGS, meter.group(4)).stream()
                            .flatMap(tags -> find(TAG_KEY, tags).stream())
                            .forEach(tag -> lines.add(metric + "{" + tag + "}"));
                }
            }
        }
        return lines;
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

    private static List<String> read(String glob) throws IOException {
        var texts = new ArrayList<String>();
        for (Path file : Repository.sources(glob)) {
            texts.add(Files.readString(file));
        }
        return texts;
    }

    private static List<String> find(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }
}
