package dev.paysaga.cli.processes.embedded;

import dev.paysaga.cli.processes.Layout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The classes of a program as the JVM has loaded them, which halves the processor time of its next starts (application class data
 * sharing). The JVM writes the archive when a process stops, which takes some seconds.
 */
final class ClassArchive {

    private final Path file;
    private final Path draft;

    /**
     * @param file the archive
     * @param process whose classes it contains
     */
    ClassArchive(Path file, String process) {
        this.file = file;
        this.draft = file.resolveSibling(file.getFileName() + "." + process);
    }

    /** The archive for a build of a program. Each JVM has its own. */
    static ClassArchive of(BuildFolder build, String process) {
        String jvm = Runtime.version().toString().replaceAll("[^A-Za-z0-9.]", "-");
        return new ClassArchive(build.path().resolve("classes-" + jvm + ".jsa"), process);
    }

    Path file() {
        return file;
    }

    boolean exists() {
        return Files.exists(file);
    }

    /**
     * The JVM's options for a start.
     *
     * @param create whether to create the archive if there is none; then call {@link #keep} when the process has ended
     */
    List<String> options(boolean create) {
        if (exists()) {
            return List.of("-XX:SharedArchiveFile=" + file);
        }
        if (!create) {
            return List.of();
        }
        Layout.createParentOf(draft);
        Layout.delete(draft); // of a process that was killed
        // Otherwise it names thousands of classes that cannot be archived.
        return List.of("-XX:ArchiveClassesAtExit=" + draft, "-Xlog:cds=error", "-Xlog:cds+dynamic=error");
    }

    /** Makes the archive available to later starts. If the process was killed, the archive is incomplete: do not call this. */
    void keep() {
        if (Files.exists(draft)) {
            Layout.move(draft, file);
        }
    }
}
