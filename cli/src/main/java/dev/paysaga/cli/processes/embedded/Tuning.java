package dev.paysaga.cli.processes.embedded;

import dev.paysaga.cli.processes.Layout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A server's JVM options for the services and the broker. A file records the choice, because later commands restart them. */
final class Tuning {

    /** As in deploy/image/start, which explains them. */
    static final List<String> COMPILER = List.of(
            "-XX:Tier3DelayOn=0",
            "-XX:Tier3DelayOff=0",
            "-XX:MaxInlineLevel=7",
            "-XX:FreqInlineSize=150",
            "-XX:InlineSmallCode=1000");

    private final Path marker;

    Tuning(Layout layout) {
        this.marker = layout.state().resolve("tuned");
    }

    boolean isEnabled() {
        return Files.exists(marker);
    }

    void enable() {
        Layout.write(marker, "");
    }

    void disable() {
        Layout.delete(marker);
    }

    /** They override those of {@link JavaCommand}. */
    List<String> options() {
        if (!isEnabled()) {
            return List.of();
        }
        var options = new ArrayList<>(COMPILER);
        // With -Xms0, the percentage sets the initial heap. That is capped by -Xmx, also by a user's lower one.
        options.addAll(List.of("-XX:TieredStopAtLevel=4", "-Xms0", "-XX:InitialRAMPercentage=40", "-Xmx256m"));
        if (System.getProperty("os.name").equals("Linux")) {
            options.add("-XX:+UseTransparentHugePages");
        }
        return options;
    }
}
