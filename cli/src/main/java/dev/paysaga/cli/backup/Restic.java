package dev.paysaga.cli.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paysaga.cli.processes.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.zeroturnaround.exec.ProcessExecutor;

/** The restic repository in a {@link Storage}. It encrypts, compresses and deduplicates the backups. */
final class Restic {

    /** The name of every backup's host: that of the container changes, and the repository may have other backups, too. */
    private static final String HOST = "--host=paysaga";

    /** Exit codes; see "Scripting" in restic's manual. */
    private static final int NO_REPOSITORY = 10;

    private static final int WRONG_PASSWORD = 12;

    private static final int HOURS_OF_A_WEEK = 168;
    private static final int HOURS_KEPT_ON_A_FULL_DISK = 6;

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss").withZone(ZoneOffset.UTC);

    private final Storage storage;
    private final Map<String, String> environment;
    private final Path lastHost;
    private final Duration patience;

    /**
     * @param work a folder that only this command uses now
     * @param patience how long the storage has for its first response
     */
    Restic(Storage storage, String passphrase, Path work, Duration patience) {
        this.storage = storage;
        this.lastHost = work.resolve("last-host");
        this.patience = patience;
        // For a small container: restic holds a pack in memory for each upload, and Go lets its heap grow to twice what
        // is in use.
        this.environment = Map.ofEntries(
                Map.entry("RESTIC_PASSWORD", passphrase),
                Map.entry("RESTIC_CACHE_DIR", work.resolve("cache").toString()),
                Map.entry("RESTIC_PACK_SIZE", "4"),
                Map.entry("GOGC", "20"),
                Map.entry("GOMAXPROCS", "2"),
                Map.entry("TZ", "UTC"));
    }

    /** @param installation identifies the data; see {@link Dumps#installation} */
    record Entry(String id, Instant time, String installation) {}

    static final class WrongPassphrase extends IOException {
        private static final long serialVersionUID = 1;

        WrongPassphrase() {
            super("The passphrase does not open the backup repository.");
        }
    }

    /** Oldest first; none if there is no repository. */
    List<Entry> list() throws IOException, InterruptedException {
        if (isMissing()) {
            return List.of();
        }
        Program listed = run("snapshots", HOST, "--json", "--no-lock");
        var entries = new ArrayList<Entry>();
        for (JsonNode one : new ObjectMapper().readTree(listed.orFail("Cannot read the backup repository"))) {
            entries.add(new Entry(
                    one.path("short_id").asText(),
                    OffsetDateTime.parse(one.path("time").asText()).toInstant(),
                    one.path("tags").path(0).asText()));
        }
        entries.sort(Comparator.comparing(Entry::time));
        return entries;
    }

    /** Call it first. It fails soon if the storage is out of reach, whereas restic would retry a wrong secret for 15 minutes. */
    boolean isMissing() throws IOException, InterruptedException {
        storage.prepare();
        Program probe = Program.run(
                new ProcessExecutor(command("cat", "config", "--no-lock")).environment(environment()), patience);
        if (probe.exitCode() == WRONG_PASSWORD) {
            throw new WrongPassphrase();
        }
        if (probe.exitCode() == NO_REPOSITORY) {
            return true;
        }
        probe.orFail("Cannot open the backup repository. " + storage.advice());
        return false;
    }

    void create() throws IOException, InterruptedException {
        run("init").orFail("Cannot create the backup repository");
    }

    /** Without {@code --force}, restic would skip a file whose size and time have not changed. */
    Entry store(Path folder, Instant time, String installation) throws IOException, InterruptedException {
        unlock();
        String summary = run(
                        "backup",
                        HOST,
                        "--quiet",
                        "--json",
                        "--force",
                        "--tag=" + installation,
                        "--time=" + TIME.format(time),
                        folder.toString())
                .orFail("Cannot store the backup");
        String id = new ObjectMapper()
                .readTree(summary.strip().lines().toList().getLast())
                .required("snapshot_id")
                .asText();
        return new Entry(id.substring(0, 8), time.truncatedTo(ChronoUnit.SECONDS), installation);
    }

    /**
     * Removes the locks of a command that was killed. Restic itself keeps those of another host for 30 minutes, and each container is
     * another host. Locks of other users of the repository stay.
     */
    private void unlock() throws IOException, InterruptedException {
        String failure = "Cannot remove stale locks from the backup repository";
        String previous = Files.exists(lastHost) ? Files.readString(lastHost) : "";
        List<String> locks = run("list", "locks", "--no-lock", "--quiet")
                .orFail(failure)
                .lines()
                .toList();
        boolean allOurs = true;
        for (String id : locks) {
            Program lock = run("cat", "lock", id, "--no-lock", "--quiet");
            allOurs &= lock.exitCode() == 0
                    && previous.equals(new ObjectMapper()
                            .readTree(lock.output())
                            .path("hostname")
                            .asText());
        }
        if (!locks.isEmpty()) {
            (allOurs ? run("unlock", "--remove-all") : run("unlock")).orFail(failure);
        }
        Files.writeString(
                lastHost,
                Files.readAllLines(Path.of("/proc/sys/kernel/hostname")).getFirst());
    }

    /** Keeps all backups of two days, then one a day for a month, and one a month for a year. Those of other data all stay. */
    Program deleteOld(String installation) throws IOException, InterruptedException {
        return forget(installation, "--keep-within=2d", "--prune");
    }

    /**
     * Keeps a few hourly backups instead of all of two days, if the repository's disk is short of space. {@link #deleteOld} would free nothing,
     * because restic counts the days from the newest backup.
     *
     * @return whether the disk had less than the needed bytes
     */
    boolean makeRoom(String installation, long needed) throws IOException, InterruptedException {
        long free = storage.freeBytes();
        if (free >= needed) {
            return false;
        }
        String failure = "Cannot delete backups to make room";
        unlock();
        forget(installation, "--keep-hourly=" + HOURS_KEPT_ON_A_FULL_DISK).orFail(failure);
        // "forget --prune" skips this if it forgets nothing, but a stopped backup also leaves data.
        // Repacking writes before it deletes, so it may use little of the databases' reserve.
        long spare = Math.max((free - DiskGuard.KEPT_FREE) / 2, free / 20);
        run("prune", "--quiet", "--max-repack-size=" + spare).orFail(failure);
        return true;
    }

    private Program forget(String installation, String... options) throws IOException, InterruptedException {
        List<String> command =
                command("forget", HOST, "--tag=" + installation, "--quiet", "--keep-daily=30", "--keep-monthly=12");
        command.addAll(List.of(options));
        return Program.run(command, environment());
    }

    /**
     * New backups reuse stored data without reading it. So each call reads the next part, and hourly calls read all in a week. A
     * damaged part is read again, so that the failure does not end by itself.
     *
     * @param counter a file for the number of the last intact part
     */
    void checkNextPart(Path counter) throws IOException, InterruptedException {
        String last = Files.exists(counter) ? Files.readString(counter) : "";
        int part = 1 + (last.matches("[0-9]{1,3}") ? Integer.parseInt(last) : 0) % HOURS_OF_A_WEEK;
        run("check", "--quiet", "--with-cache", "--read-data-subset=" + part + "/" + HOURS_OF_A_WEEK)
                .orFail(
                        "The backup repository has failed its check. If this continues, move it aside and run ./paysaga backup --new-repository");
        Files.writeString(counter, Integer.toString(part));
    }

    /** The size of its files; 0 if the backup is damaged, which {@link #fetch} then reports. */
    long bytesOf(Entry backup) throws IOException, InterruptedException {
        Program stats = run("stats", "--json", "--quiet", "--no-lock", "--no-cache", backup.id());
        return stats.exitCode() == 0
                ? new ObjectMapper().readTree(stats.output()).path("total_size").asLong()
                : 0;
    }

    /** Restic authenticates all that it reads. It needs no write access for this. */
    void fetch(Entry backup, Path folder) throws IOException, InterruptedException {
        run("restore", "--quiet", "--no-lock", "--no-cache", "--target=" + folder, backup.id() + ":" + folder)
                .orFail("The backup " + backup.id() + " is damaged or cannot be read. Choose an earlier one");
    }

    private Program run(String... arguments) throws IOException, InterruptedException {
        return Program.run(command(arguments), environment());
    }

    private List<String> command(String... arguments) {
        var command = new ArrayList<>(List.of("restic"));
        command.addAll(storage.resticOptions());
        command.addAll(List.of(arguments));
        return command;
    }

    private Map<String, String> environment() throws IOException {
        var all = new HashMap<>(storage.environment());
        all.putAll(environment);
        return all;
    }
}
