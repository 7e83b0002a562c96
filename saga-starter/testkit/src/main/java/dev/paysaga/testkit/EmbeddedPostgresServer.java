package dev.paysaga.testkit;

import io.zonky.test.db.postgres.embedded.DefaultPostgresBinaryResolver;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.springframework.util.FileSystemUtils;

/** A server on this machine, from binaries in a jar. */
final class EmbeddedPostgresServer implements PostgresServer.Process {

    private final Path dataDirectory;
    private final Map<String, String> settings;
    private final int port = FreePorts.two()[0];
    private EmbeddedPostgres postgres;

    EmbeddedPostgresServer(Map<String, String> settings) {
        this(settings, newDirectory());
    }

    private EmbeddedPostgresServer(Map<String, String> settings, Path dataDirectory) {
        this.settings = settings;
        this.dataDirectory = dataDirectory;
        this.postgres = boot();
        AtExit.close(() -> postgres.close());
    }

    private static Path newDirectory() {
        try {
            return Files.createTempDirectory("paysaga-postgres");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Stops this server to copy its files, because the embedded binaries have no pg_basebackup. */
    EmbeddedPostgresServer startStandby(String name) {
        Path copy = newDirectory();
        try {
            postgres.close();
            copyWithoutSlots(copy);
            Files.createFile(copy.resolve("standby.signal"));
            Files.writeString(copy.resolve("postgresql.auto.conf"), """
                    primary_conninfo = 'host=127.0.0.1 port=%d user=postgres dbname=postgres application_name=%s'
                    primary_slot_name = '%s'
                    hot_standby_feedback = on
                    sync_replication_slots = on
                    """.formatted(port, name, name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        postgres = boot();
        return new EmbeddedPostgresServer(settings, copy);
    }

    private void copyWithoutSlots(Path target) throws IOException {
        Path slots = dataDirectory.resolve("pg_replslot");
        try (var files = Files.walk(dataDirectory)) {
            for (Path file : files.skip(1).toList()) {
                if (file.equals(slots) || !file.startsWith(slots)) {
                    Files.copy(
                            file, target.resolve(dataDirectory.relativize(file)), StandardCopyOption.COPY_ATTRIBUTES);
                }
            }
        }
    }

    @Override
    public int port() {
        return port;
    }

    @Override
    public Connection administrator() throws SQLException {
        return postgres.getPostgresDatabase().getConnection();
    }

    @Override
    public void kill() {
        ProcessHandle postmaster = postmaster();
        suspend(postmaster);
        List<ProcessHandle> all = postmaster.descendants().toList();
        postmaster.destroyForcibly();
        all.forEach(ProcessHandle::destroyForcibly);
        postmaster.onExit().join();
        all.forEach(process -> process.onExit().join());
    }

    /**
     * Keeps the postmaster from starting a backend that the kill would miss. Such a backend can keep the shared memory attached, and
     * PostgreSQL then refuses to start in a data directory with the same inode.
     */
    private static void suspend(ProcessHandle postmaster) {
        if (!postmaster.supportsNormalTermination()) {
            return; // Windows has no signals.
        }
        try {
            new ProcessBuilder("sh", "-c", "kill -STOP " + postmaster.pid())
                    .start()
                    .onExit()
                    .join();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void restart() {
        try {
            Files.deleteIfExists(dataDirectory.resolve("postmaster.pid"));
            // Releases the launcher's lock on the directory.
            postgres.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        postgres = boot();
    }

    @Override
    public void remove() {
        try {
            postgres.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            // If this fails, the operating system cleans up the temporary directory later.
            FileSystemUtils.deleteRecursively(dataDirectory.toFile());
        }
    }

    private ProcessHandle postmaster() {
        try {
            long pid = Long.parseLong(Files.readAllLines(dataDirectory.resolve("postmaster.pid"))
                    .getFirst()
                    .strip());
            return ProcessHandle.of(pid).orElseThrow(() -> new IllegalStateException("PostgreSQL is not running"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Finds the binaries as the library does, but accepts duplicates. A jar whose manifest has a class path, such as that of the command
     * line, puts each library on the class path a second time.
     */
    private static InputStream binaries(String system, String processor) throws IOException {
        String name = "postgres-" + system.toLowerCase(Locale.ROOT) + "-"
                + (processor.equals("aarch64") ? "arm_64" : "x86_64") + ".txz";
        List<URL> found =
                Collections.list(EmbeddedPostgresServer.class.getClassLoader().getResources(name));
        return found.size() > 1
                ? found.getFirst().openStream()
                : DefaultPostgresBinaryResolver.INSTANCE.getPgBinary(system, processor);
    }

    private EmbeddedPostgres boot() {
        Path logFile = dataDirectory.resolveSibling(dataDirectory.getFileName() + ".log");
        var log = ProcessBuilder.Redirect.appendTo(logFile.toFile());
        var builder = EmbeddedPostgres.builder()
                .setDataDirectory(dataDirectory)
                .setCleanDataDirectory(false)
                .setRegisterShutdownHook(false)
                .setPort(port)
                .setPGStartupWait(Duration.ofMinutes(4))
                .setPgBinaryResolver(EmbeddedPostgresServer::binaries)
                .setOutputRedirector(log)
                .setErrorRedirector(log);
        settings.forEach(builder::setServerConfig);
        try {
            return builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException("PostgreSQL did not start on port " + port + ": " + endOf(logFile), e);
        }
    }

    private static String endOf(Path log) {
        try {
            List<String> lines = Files.readAllLines(log, StandardCharsets.ISO_8859_1);
            return String.join(" | ", lines.subList(Math.max(0, lines.size() - 6), lines.size()));
        } catch (IOException e) {
            return "its log " + log + " is unreadable";
        }
    }
}
