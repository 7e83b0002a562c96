package dev.paysaga.cli.processes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.stream.Stream;

/**
 * The folders of the stack.
 *
 * @param home a checkout with its built modules, or an unpacked release
 * @param state the files that the stack writes: {@code run} (pids), {@code logs}, {@code data}, {@code secrets}; and those that it can
 *     create again: {@code postgres} (binaries) and {@code apps} (unpacked services)
 */
public record Layout(Path home, Path state) {

    /**
     * The folders for this command.
     *
     * @throws StackFailure if it was not started by {@code ./paysaga}
     */
    public static Layout here() {
        String home = System.getProperty("paysaga.home");
        if (home == null) {
            throw new StackFailure("Start this program with ./paysaga: the system property paysaga.home is missing.");
        }
        Path root = Path.of(home).toAbsolutePath();
        return new Layout(
                root,
                Path.of(System.getProperty("paysaga.state", root + "/.paysaga")).toAbsolutePath());
    }

    /** A command as people type it here, such as {@code ./paysaga up}. */
    public static String command(String arguments) {
        return System.getProperty("paysaga.command", "./paysaga") + " " + arguments;
    }

    public Path run(String process) {
        return state.resolve("run").resolve(process + ".json");
    }

    /** The log of a process. Restarts append to it. */
    public Path log(String process) {
        return state.resolve("logs").resolve(process + ".log");
    }

    public Path data(String process) {
        return state.resolve("data").resolve(process);
    }

    public Path secrets() {
        return state.resolve("secrets");
    }

    /** Whether the home is an unpacked release, not a checkout. */
    public boolean isInstallation() {
        return Files.isDirectory(app());
    }

    private Path app() {
        return home.resolve("app");
    }

    /** The jar of the command line. Its manifest lists the libraries. */
    public Path commandLine() {
        return isInstallation() ? only(app(), "cli-*[0-9].jar") : only(home.resolve("cli/target"), "cli-*[0-9].jar");
    }

    /** The program {@code paysaga}, which started this one. */
    public Path program() {
        return home.resolve(isInstallation() ? "bin/paysaga" : "paysaga");
    }

    /** The jar of a service. In a checkout it contains its libraries; in a release they are next to it. */
    public Path serviceJar(String module) {
        return isInstallation()
                ? only(app(), module + "-*[0-9].jar")
                : only(home.resolve(module).resolve("target"), module + "-*-boot.jar");
    }

    public Path registry() {
        return isInstallation() ? home.resolve("registry") : home.resolve("cli/target/registry");
    }

    private Path only(Path folder, String name) {
        try (DirectoryStream<Path> found = Files.newDirectoryStream(folder, name)) {
            for (Path file : found) {
                return file;
            }
        } catch (NoSuchFileException e) {
            // The exception below says what to do.
        } catch (IOException e) {
            throw new StackFailure("Cannot read " + folder + ": " + e.getMessage(), e);
        }
        throw new StackFailure("There is no " + name + " in " + folder + ". "
                + (isInstallation()
                        ? "Unpack the release again."
                        : "Build again, with: touch pom.xml && " + command("up")));
    }

    public static void createParentOf(Path file) {
        Path folder = file.getParent();
        if (folder != null) {
            createDirectories(folder);
        }
    }

    public static void createDirectories(Path directory) {
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw new StackFailure("Cannot create " + directory + ": " + e.getMessage(), e);
        }
    }

    /** Writes a text file, and creates its folder if necessary. Without options, it creates or replaces the file. */
    public static void write(Path file, String text, OpenOption... options) {
        createParentOf(file);
        try {
            Files.writeString(file, text, options);
        } catch (IOException e) {
            throw new StackFailure("Cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    /** Renames a file or folder atomically. */
    public static void move(Path from, Path to) {
        try {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new StackFailure("Cannot move " + from + " to " + to + ": " + e.getMessage(), e);
        }
    }

    /** Deletes a file, or a folder with its content, if it exists. */
    public static void delete(Path directory) {
        if (!Files.exists(directory)) {
            return;
        }
        try (Stream<Path> tree = Files.walk(directory)) {
            for (Path path : tree.toList().reversed()) {
                Files.delete(path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Copies a folder with its content and file modes. The target must not exist. */
    public static void copy(Path from, Path to) {
        try (Stream<Path> tree = Files.walk(from)) {
            for (Path path : tree.toList()) {
                Files.copy(path, to.resolve(from.relativize(path)), StandardCopyOption.COPY_ATTRIBUTES);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
