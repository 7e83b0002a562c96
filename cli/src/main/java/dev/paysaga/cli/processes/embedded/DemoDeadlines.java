package dev.paysaga.cli.processes.embedded;

import dev.paysaga.cli.processes.Layout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Longer order deadlines for the demo, so that a visitor can kill a service, study the saga and still see the order paid. A file
 * records the choice, because the console and later commands restart order-service.
 */
final class DemoDeadlines {
    private static final String DEADLINE = "5m";

    private final Path marker;

    DemoDeadlines(Layout layout) {
        this.marker = layout.state().resolve("demo-deadlines");
    }

    void enable() {
        Layout.write(marker, "");
    }

    void disable() {
        Layout.delete(marker);
    }

    /** The variables to add for order-service. Those that the user has set in {@code inherited} stay. */
    Map<String, String> environment(Map<String, String> inherited) {
        return Stream.of("ORDER_DEADLINES_UNCONFIRMED", "ORDER_DEADLINES_CARD_START")
                .filter(variable -> Files.exists(marker) && !inherited.containsKey(variable))
                .collect(Collectors.toMap(variable -> variable, variable -> DEADLINE));
    }
}
