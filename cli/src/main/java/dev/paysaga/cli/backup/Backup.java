package dev.paysaga.cli.backup;

import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.StackFailure;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/**
 * The files of one backup in a working folder, on their way to or from the repository: a manifest, the dumps, the schemas, and the
 * server's settings and keys. One command at a time has that folder.
 */
final class Backup implements AutoCloseable {

    /** A volume that the containers {@code cli} and {@code backup} share. */
    static final Path WORK = Path.of("/work");

    /** Its path is part of the format: restic stores it. */
    private static final Path FOLDER = WORK.resolve("backup");

    private static final Path MANIFEST = FOLDER.resolve("manifest.properties");
    private static final String SETTINGS = "server.env";
    private static final String PASSPHRASE = "backup.password";

    /** The databases' passwords are not needed: new databases take any. */
    private static final List<String> KEYS =
            List.of("jwt-private.pem", "jwt-public.pem", "provider-keys", "webhook-keys");

    private final Layout layout = Layout.here();
    private final DiskGuard disk = new DiskGuard(WORK.toFile()::getUsableSpace);
    private final Dumps dumps;
    private final Schemas schemas;
    private final String passphrase;
    private final Restic restic;
    private final FileChannel lock;

    /** Waits until another backup or restore has ended. */
    Backup(PaymentSystem system) throws IOException {
        storage().requireLasting(Mounts.read());
        this.dumps = new Dumps(system, FOLDER);
        this.schemas = new Schemas(system, FOLDER.resolve("schemas.zip"));
        String typed = System.getenv("PAYSAGA_PASSPHRASE");
        this.passphrase =
                (typed != null ? typed : Files.readString(layout.secrets().resolve(PASSPHRASE))).strip();
        this.restic = new Restic(storage(), passphrase, WORK, Duration.ofSeconds(30));
        this.lock = FileChannel.open(WORK.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        if (lock.tryLock() == null) {
            System.err.println("Waiting for another backup or restore to end.");
            lock.lock();
        }
    }

    static Storage storage() {
        return new Storage(System.getenv(), Layout.here().state().resolve("backup-ssh"));
    }

    Restic repository() {
        return restic;
    }

    /** Creates a missing repository, unless it was there before: its disk may not be mounted. */
    void prepareRepository(boolean replace) throws IOException, InterruptedException {
        Path used = WORK.resolve("repository");
        String location = System.getenv("RESTIC_REPOSITORY") + " " + System.getenv("PAYSAGA_BACKUP_FOLDER");
        if (restic.isMissing()) {
            if (!replace && Files.exists(used) && Files.readString(used).equals(location)) {
                throw new StackFailure(
                        "The backup repository has disappeared. If its disk was not mounted, mount it and run"
                                + " ./paysaga restart backup. To begin again, run: ./paysaga backup --new-repository");
            }
            restic.create();
        }
        Files.writeString(used, location);
    }

    /** The disk space that {@link #store} will take while it runs. */
    long expectedBytes() throws SQLException {
        return dumps.expectedBytes();
    }

    /** See {@link Restic#makeRoom}. One disk may have to hold both the dumps and their stored copy. */
    boolean makeRoom(long expectedBytes) throws IOException, InterruptedException, SQLException {
        discard();
        return restic.makeRoom(dumps.installation(), DiskGuard.KEPT_FREE + 2 * expectedBytes);
    }

    /** Backs up the running system. */
    Restic.Entry store(long expectedBytes) throws IOException, InterruptedException, SQLException {
        discard();
        try {
            return disk.run(expectedBytes, this::writeAndStore);
        } finally {
            discard();
        }
    }

    private Restic.Entry writeAndStore() throws IOException, InterruptedException, SQLException {
        String installation = dumps.installation();
        Files.createDirectory(
                FOLDER, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        Instant time = dumps.write();
        // After the snapshots, so that all schemas and keys that they use are included.
        schemas.write();
        for (String key : KEYS) {
            Files.copy(layout.secrets().resolve(key), FOLDER.resolve(key));
        }
        // The owner's file may have changes that do not start.
        Path started = layout.state().resolve("last-start").resolve(SETTINGS);
        Files.copy(Files.exists(started) ? started : layout.state().resolve(SETTINGS), FOLDER.resolve(SETTINGS));
        new Manifest(release(), time, System.getenv("PAYSAGA_PUBLIC_URL"), migrations()).write(MANIFEST);
        check();
        return restic.store(FOLDER, time, installation);
    }

    /** Reads a backup completely, and refuses one that could not be restored. Changes only the working folder. */
    Manifest fetch(Restic.Entry entry) throws IOException, InterruptedException, SQLException {
        discard();
        return disk.run(restic.bytesOf(entry), () -> {
            restic.fetch(entry, FOLDER);
            return check();
        });
    }

    /** Fails unless this release can restore the files in the working folder. */
    private Manifest check() throws IOException, InterruptedException {
        Manifest manifest = Manifest.read(MANIFEST);
        manifest.requireReadableBy(release(), migrations());
        dumps.check();
        return manifest;
    }

    /**
     * Those of this release, as the Dockerfile lists them. After a failed upgrade, the databases can have later ones, with which
     * this release runs.
     */
    private List<String> migrations() throws IOException {
        return Files.readAllLines(layout.home().resolve("migrations"));
    }

    /** Gives this server the fetched keys, and the settings unless it has some. */
    void adoptKeys() throws IOException {
        for (String key : KEYS) {
            replace(layout.secrets().resolve(key), Files.readString(FOLDER.resolve(key)));
        }
        replace(layout.secrets().resolve(PASSPHRASE), passphrase);
        if (Files.notExists(layout.state().resolve(SETTINGS))) {
            replace(layout.state().resolve(SETTINGS), Files.readString(FOLDER.resolve(SETTINGS)));
        }
    }

    /** Loads the fetched data into empty databases and an empty registry. */
    Manifest load() throws IOException, InterruptedException, SQLException {
        dumps.load();
        schemas.load();
        return Manifest.read(MANIFEST);
    }

    /** The files are not encrypted. */
    void discard() {
        Layout.delete(FOLDER);
    }

    /** A different key is kept: it may be the only way to open other data. */
    private static void replace(Path file, String content) throws IOException {
        if (Files.exists(file) && !Files.readString(file).equals(content)) {
            Files.copy(
                    file,
                    Path.of(file + ".replaced-" + Instant.now().getEpochSecond()),
                    StandardCopyOption.COPY_ATTRIBUTES);
        }
        Layout.move(Files.writeString(Files.createTempFile(file.getParent(), "new", ""), content), file);
    }

    private static String release() {
        return Objects.requireNonNull(Backup.class.getPackage().getImplementationVersion(), "the jar has no version");
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
