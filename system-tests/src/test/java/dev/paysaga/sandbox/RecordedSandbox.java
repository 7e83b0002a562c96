package dev.paysaga.sandbox;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Starts a sandbox with recorded payments. It is in this package because the sandbox's journal is not public. */
public final class RecordedSandbox {

    private RecordedSandbox() {}

    /** @param folder gets a copy of the journal, because the sandbox appends to it */
    public static Sandbox start(Path journal, Path folder) throws IOException {
        return Sandbox.start(Files.copy(journal, folder.resolve("journal")));
    }
}
