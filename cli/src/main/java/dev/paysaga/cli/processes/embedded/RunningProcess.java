package dev.paysaga.cli.processes.embedded;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.StackFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A started process, as stored in {@code run/NAME.json}.
 *
 * @param identity tells it from a later process with the same pid, which must not be signaled
 * @param archive is written when the process stops; null for none
 */
record RunningProcess(
        String name,
        long pid,
        String identity,
        int port,
        @Nullable ClassArchive archive) {

    private static final ObjectMapper JSON = new ObjectMapper();

    /** The process of this name; null if it does not run. */
    static @Nullable RunningProcess find(Layout layout, String name) {
        Path file = layout.run(name);
        try {
            JsonNode json = JSON.readTree(Files.readString(file));
            var stored = new RunningProcess(
                    name,
                    json.path("pid").asLong(),
                    json.path("identity").asText(),
                    json.path("port").asInt(),
                    json.hasNonNull("archive")
                            ? new ClassArchive(Path.of(json.path("archive").asText()), name)
                            : null);
            return stored.isAlive() ? stored : null;
        } catch (NoSuchFileException e) {
            return null;
        } catch (IOException e) {
            throw new StackFailure("Cannot read " + file + ": " + e.getMessage() + ". Delete it if it is broken.", e);
        }
    }

    /** The names of all processes that were started and not stopped, including killed ones, sorted. */
    static List<String> names(Layout layout) {
        try (var files = Files.list(layout.run("x").resolveSibling("."))) {
            return files.map(file -> file.getFileName().toString())
                    .filter(file -> file.endsWith(".json"))
                    .map(file -> file.substring(0, file.length() - ".json".length()))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    boolean isAlive() {
        return identity.equals(OperatingSystem.identity(pid));
    }

    void store(Layout layout) {
        Path file = layout.run(name);
        Path draft = file.resolveSibling(name + ".tmp");
        ObjectNode json = JSON.createObjectNode()
                .put("name", name)
                .put("pid", pid)
                .put("identity", identity)
                .put("port", port);
        if (archive != null) {
            json.put("archive", archive.file().toString());
        }
        Layout.write(draft, json.toString());
        Layout.move(draft, file);
    }

    void delete(Layout layout) {
        try {
            Files.deleteIfExists(layout.run(name));
        } catch (IOException e) {
            throw new StackFailure("Cannot delete " + layout.run(name) + ": " + e.getMessage(), e);
        }
    }
}
