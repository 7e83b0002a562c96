package dev.paysaga.sandbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** Starts a sandbox with recorded payments. It is in this package because the sandbox's journal is not public. */
public final class RecordedSandbox {

    private RecordedSandbox() {}

    /**
     * Unpaid pages count as just created, so that they are still open on any date.
     *
     * @param folder gets a copy of the journal, because the sandbox appends to it
     */
    public static Sandbox start(Path journal, Path folder) throws IOException {
        String now = "\"created\":" + Instant.now().getEpochSecond();
        List<String> lines = Files.readAllLines(journal).stream()
                .map(line -> line.contains("\"stage\":\"WAITING\"") ? line.replaceFirst("\"created\":\\d+", now) : line)
                .toList();
        return Sandbox.start(Files.write(folder.resolve("journal"), lines));
    }
}
