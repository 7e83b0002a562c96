package dev.paysaga.chaos.faults;

import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads and writes the value of {@code --faults}. */
public final class FaultNames {

    private FaultNames() {}

    /**
     * Ignores case. Commas or spaces separate names, and hyphens, underscores or spaces separate the words of a name.
     *
     * @throws IllegalArgumentException if a name is unknown, or if there is none; the message lists the valid names
     */
    public static Set<Fault> parse(List<String> arguments) {
        Set<Fault> kinds = EnumSet.noneOf(Fault.class);
        for (String part : String.join(" ", arguments).split(",", -1)) {
            String rest = (part.toLowerCase(Locale.ROOT) + "-")
                    .replaceAll("[\\s_-]+", "-")
                    .replaceFirst("^-", "");
            while (!rest.isEmpty()) {
                Fault kind = first(rest);
                kinds.add(kind);
                rest = rest.substring(kind.optionName().length() + 1);
            }
        }
        if (kinds.isEmpty()) {
            throw invalid("--faults needs at least one name");
        }
        return kinds;
    }

    /** @param words each followed by a hyphen */
    private static Fault first(String words) {
        return Arrays.stream(Fault.values())
                .filter(kind -> words.startsWith(kind.optionName() + "-"))
                .findFirst()
                .orElseThrow(
                        () -> invalid("There is no fault called '" + words.substring(0, words.length() - 1) + "'"));
    }

    private static IllegalArgumentException invalid(String problem) {
        return new IllegalArgumentException(
                problem + ". Valid names: " + format(List.of(Fault.values())).replace(",", ", "));
    }

    /** The names as one argument that needs no quotes. */
    public static String format(Collection<Fault> kinds) {
        return kinds.stream().sorted().map(Fault::optionName).collect(Collectors.joining(","));
    }
}
