package dev.paysaga.cli.processes.embedded;

import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.StackFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/** The folder for files that belong to one build of a program, in the state of the stack. */
final class BuildFolder {

    private final Path builds;
    private final Path folder;

    /**
     * @param program as in {@code order}, without the number of a replica
     * @param jar the build is told from others by its content
     */
    BuildFolder(Layout layout, String program, Path jar) {
        this.builds = layout.state().resolve("apps").resolve(program);
        this.folder = builds.resolve(fingerprint(jar));
    }

    /** Identifies the content of the jar by its directory. File times do not help: reproducible builds set them all to the same value. */
    private static String fingerprint(Path jar) {
        var sum = new CRC32();
        try (var file = new JarFile(jar.toFile(), false)) {
            file.stream()
                    .map(entry -> entry.getName() + entry.getCrc() + "/" + entry.getSize())
                    .forEach(line -> sum.update(line.getBytes(StandardCharsets.UTF_8)));
            return Files.size(jar) + "-" + Long.toHexString(sum.getValue());
        } catch (IOException e) {
            throw new StackFailure(
                    "Cannot read " + jar + ": " + e.getMessage() + ". Build again, with: touch pom.xml && "
                            + Layout.command("up"),
                    e);
        }
    }

    /** The folder. It may not exist yet. */
    Path path() {
        return folder;
    }

    /** Makes room for this build. Of the others, the newest is kept, because another replica may use it. */
    void deleteOthers() {
        Layout.createDirectories(builds);
        try (Stream<Path> others = Files.list(builds)) {
            others.filter(other -> !other.equals(folder))
                    .sorted(Comparator.comparing((Path other) -> other.toFile().lastModified())
                            .reversed())
                    .skip(1)
                    .toList()
                    .forEach(Layout::delete);
        } catch (IOException e) {
            throw new StackFailure("Cannot read " + builds + ": " + e.getMessage(), e);
        }
    }
}
