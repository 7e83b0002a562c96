package dev.paysaga.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A committed file whose text is generated from code. Its test fails while the file is stale, and writes it when run with
 * {@code -Dpaysaga.documents=write}.
 */
public final class GeneratedDocument {

    private GeneratedDocument() {}

    /**
     * Compares the committed file with its present text, or writes it.
     *
     * @param path from the root of the repository, such as {@code docs/integrate/events.md}
     * @param text what the code generates now
     * @throws AssertionError if the file is stale or missing; the message names it and the command that writes it
     */
    public static void verify(String path, String text) {
        Path file = locate(path);
        try {
            if (isWriting()) {
                Files.writeString(file, text);
            } else if (!Files.exists(file) || !Files.readString(file).equals(text)) {
                throw new AssertionError(path + " is stale. Refresh it and all other generated documents with"
                        + " 'mvn package -Pdocs -pl system-tests -am', check the differences, and commit them."
                        + " In other projects, run this test with -Dpaysaga.documents=write.");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether this run writes documents instead of comparing them. */
    public static boolean isWriting() {
        // The second property is that of release 0.1.0, for OpenAPI documents.
        return "write".equals(System.getProperty("paysaga.documents", System.getProperty("paysaga.openapi")));
    }

    /**
     * Finds a file of the repository from whichever module a test runs in: below the nearest parent folder that has the
     * file's folder.
     *
     * @param path from the root of the repository; the file itself may be missing
     * @throws IllegalStateException if no parent folder has the file's folder
     */
    public static Path locate(String path) {
        String folder = path.substring(0, path.lastIndexOf('/'));
        Path present = Path.of("").toAbsolutePath();
        for (Path root = present; root != null; root = root.getParent()) {
            if (Files.isDirectory(root.resolve(folder))) {
                return root.resolve(path);
            }
        }
        throw new IllegalStateException("No parent folder of " + present + " has a folder " + folder);
    }
}
