package dev.paysaga.system.rules;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toCollection;

import dev.paysaga.system.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The features of one program, and where its code differs from what they declare. It reads source files, because class files show
 * neither Javadoc nor the origin of an inlined constant.
 */
final class FeatureMap {

    static final int MAX_ROOT_CLASSES = 3;
    static final int MAX_CLASSES = 32;

    private static final String PACKAGE_INFO = "package-info.java";
    private static final String ROOT = "";
    private static final Pattern TABLE =
            Pattern.compile("(?i)create (?:unlogged )?(?:table|view) (?:if not exists )?(\\w+)");

    /** Text blocks, strings, characters and comments. */
    private static final Pattern LITERAL_OR_COMMENT =
            Pattern.compile("\"\"\"(?s:.*?)\"\"\"|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|'\\\\?.'|//.*|/\\*(?s:.*?)\\*/");

    private final String rootPackage;
    private final Map<String, String> sources;
    private final SortedSet<String> tables;
    private final SortedMap<String, Feature> features = new TreeMap<>();

    /** @param sources by their path below the root package, such as {@code ledger/Postings.java} */
    FeatureMap(String rootPackage, Map<String, String> sources, String migrations) {
        this.rootPackage = rootPackage;
        this.sources = new TreeMap<>(sources);
        this.tables =
                TABLE.matcher(migrations).results().map(table -> table.group(1)).collect(toCollection(TreeSet::new));
        sources.keySet().stream()
                .map(FeatureMap::featureOf)
                .filter(name -> !name.equals(ROOT))
                .forEach(name ->
                        features.put(name, Feature.declaredIn(sources.getOrDefault(name + "/" + PACKAGE_INFO, ""))));
    }

    /** The programs that have one package per feature, by module. */
    static SortedMap<String, FeatureMap> programs() throws IOException {
        return new TreeMap<>(Map.of(
                "account-service", read("account-service", "dev.paysaga.account"),
                "ops-console", read("ops-console", "dev.paysaga.console"),
                "cli", read("cli", "dev.paysaga.cli")));
    }

    private static FeatureMap read(String module, String rootPackage) throws IOException {
        Path main = Repository.ROOT.resolve(module).resolve("src/main");
        return new FeatureMap(
                rootPackage,
                texts(main.resolve("java").resolve(rootPackage.replace('.', '/')), ".java"),
                String.join("\n", texts(main, ".sql").values()));
    }

    private static Map<String, String> texts(Path folder, String ending) throws IOException {
        var texts = new TreeMap<String, String>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file :
                    files.filter(file -> file.toString().endsWith(ending)).toList()) {
                texts.put(folder.relativize(file).toString().replace('\\', '/'), Files.readString(file));
            }
        }
        return texts;
    }

    String rootPackage() {
        return rootPackage;
    }

    SortedMap<String, Feature> features() {
        return features;
    }

    /** The features that one uses, directly or through others. */
    Set<String> reachableFrom(String name) {
        var reached = new TreeSet<String>();
        var next = new ArrayDeque<>(features.get(name).uses());
        while (!next.isEmpty()) {
            String used = next.pop();
            if (features.containsKey(used) && reached.add(used)) {
                next.addAll(features.get(used).uses());
            }
        }
        return reached;
    }

    List<String> violations() {
        var found = new ArrayList<String>();
        checkSizes(found);
        checkOwners(found);
        features.forEach((name, feature) -> {
            if (feature.summary().isEmpty()) {
                found.add(name + " needs a package-info.java that says what it does");
            }
            if (reachableFrom(name).contains(name)) {
                found.add(name + " is part of a cycle");
            }
            compare(found, name, "Uses", feature.uses(), usedFeatures(name));
            SortedMap<String, String> written =
                    foreignTables(name, "(?:insert into|merge into|update|delete from|truncate)\\s+");
            SortedMap<String, String> read = foreignTables(name, "(?:from|join|using|table)\\s+");
            read.keySet().removeAll(written.keySet());
            compare(found, name, "Reads", feature.reads(), read);
            compare(found, name, "Writes", feature.writes(), written);
        });
        return found;
    }

    private void checkSizes(List<String> found) {
        sources.keySet().stream()
                .filter(path -> !path.endsWith(PACKAGE_INFO))
                .collect(groupingBy(path -> path.replaceAll("/?[^/]*$", ""), TreeMap::new, counting()))
                .forEach((folder, classes) -> {
                    int limit = folder.equals(ROOT) ? MAX_ROOT_CLASSES : MAX_CLASSES;
                    if (classes > limit) {
                        found.add("%s has more than %d classes"
                                .formatted(folder.equals(ROOT) ? rootPackage : folder, limit));
                    }
                });
    }

    private void checkOwners(List<String> found) {
        var unowned = new TreeSet<>(tables);
        features.forEach((name, feature) -> feature.owns().stream()
                .filter(table -> !unowned.remove(table))
                .forEach(table -> found.add(
                        "%s owns %s, which no migration creates or another feature owns".formatted(name, table))));
        unowned.forEach(table -> found.add("no feature owns " + table));
    }

    private static void compare(
            List<String> found, String name, String label, Set<String> declared, Map<String, String> actual) {
        actual.forEach((used, file) -> {
            if (!declared.contains(used)) {
                found.add("%s does not declare \"%s: %s\", which %s needs".formatted(name, label, used, file));
            }
        });
        declared.stream()
                .filter(used -> !actual.containsKey(used))
                .forEach(used -> found.add("%s no longer needs \"%s: %s\"".formatted(name, label, used)));
    }

    /** Each with a file that uses it. The root package only starts the program, so it appears as a feature that cannot be declared. */
    private SortedMap<String, String> usedFeatures(String name) {
        var used = new TreeMap<String, String>();
        Pattern type = Pattern.compile(Pattern.quote(rootPackage + ".") + "((?:[a-z]\\w*\\.)*[A-Z]\\w*)");
        filesOf(name)
                .forEach(path -> type.matcher(
                                LITERAL_OR_COMMENT.matcher(sources.get(path)).replaceAll(""))
                        .results()
                        .map(match -> featureOf(match.group(1).replace('.', '/')))
                        .filter(other -> !other.equals(name))
                        .forEach(other -> used.putIfAbsent(other.equals(ROOT) ? "the root package" : other, path)));
        return used;
    }

    /** The tables of other features that follow one of the SQL keywords in a string, each with such a file. */
    private SortedMap<String, String> foreignTables(String name, String keywords) {
        var used = new TreeMap<String, String>();
        Pattern table = Pattern.compile("\\b" + keywords + "(\\w+)");
        filesOf(name)
                .forEach(path -> table.matcher(strings(sources.get(path)))
                        .results()
                        .map(match -> match.group(1))
                        .filter(found -> tables.contains(found)
                                && !features.get(name).owns().contains(found))
                        .forEach(found -> used.putIfAbsent(found, path)));
        return used;
    }

    private Stream<String> filesOf(String name) {
        return sources.keySet().stream().filter(path -> featureOf(path).equals(name));
    }

    private static String strings(String source) {
        return LITERAL_OR_COMMENT
                .matcher(source)
                .results()
                .map(MatchResult::group)
                .filter(text -> text.startsWith("\""))
                .map(text -> text.replace("\"", ""))
                .collect(joining(" "));
    }

    private static String featureOf(String path) {
        return path.replaceFirst("/.*|^[^/]*$", "");
    }
}
