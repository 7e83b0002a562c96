package dev.paysaga.cli.backup;

import dev.paysaga.cli.backup.Source.Mark;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.StackFailure;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Extends the archive of a running server. Its state is in the databases and the repository, so a command can run beside the schedule. */
final class Archiver {

    /** The services wait for this file before they start. Its volume is in memory, so each boot begins without it. */
    static final Path COMPARED = Path.of("/gate/compared");

    private final PaymentSystem system;
    private final Storage storage = Storage.configured();
    private final String location = storage.location() + " " + System.getenv("PAYSAGA_BACKUP_FOLDER");
    private final List<Source> sources;
    private final ServerFiles files;

    /** The server lacks changes that its archive has. */
    static final class WentBack extends IOException {
        WentBack(Instant archived) {
            super("This server has gone back in time: its archive has later changes, up to " + archived
                    + ". To get them back, run ./paysaga down --volumes, and then ./paysaga restore."
                    + " To continue without them, run ./paysaga accept-loss.");
        }
    }

    Archiver(PaymentSystem system) {
        this.system = system;
        this.sources = Source.all(system);
        this.files = new ServerFiles(system);
    }

    static void letServicesStart() throws IOException {
        if (Files.notExists(COMPARED)) {
            Files.writeString(COMPARED, "");
        }
    }

    /** Lets the services start at once if these databases have had no archive, or the storage can hold none. */
    boolean mustCompareFirst() throws IOException, SQLException {
        if (archiveOf(marks()).isEmpty() || storage.defect().isPresent()) {
            letServicesStart();
            return false;
        }
        return true;
    }

    /**
     * Closes each database that is older than the archive, and then lets the services start.
     *
     * @param anew whether the repository may have disappeared
     * @return the points of this installation, oldest first
     */
    List<Point> compare(boolean anew) throws IOException, SQLException {
        List<Point> listed = repository().points();
        // After the listing, because another command may be adding a point.
        List<Mark> marks = marks();
        String installation = installation(marks);
        List<Point> points = listed.stream()
                .filter(point -> Point.installationOf(point.archive()).equals(installation))
                .toList();
        if (points.isEmpty()
                && !anew
                && marks.stream()
                        .anyMatch(mark -> mark.published() && mark.location().equals(location))) {
            throw new StackFailure(
                    "The backup repository has disappeared. If its disk was not mounted, mount it and run"
                            + " ./paysaga restart backup. To begin again, run: ./paysaga backup --new-repository");
        }
        Instant archived = end(points);
        boolean closed = false;
        for (int i = 0; i < sources.size(); i++) {
            closed |= marks.get(i).point().isBefore(archived) && sources.get(i).closeUnlessAccepted(archived);
        }
        letServicesStart();
        if (closed) {
            throw new WentBack(archived);
        }
        return points;
    }

    /**
     * Archives the logs up to now.
     *
     * @param anew begins another archive, even if the repository has disappeared
     * @return empty until {@link #backUp} has copied each database into this archive
     */
    Optional<Point> extend(boolean anew) throws IOException, SQLException {
        try (FileChannel lock = open("archive.lock")) {
            lock.lock();
            mustCompareFirst();
            var points = new ArrayList<>(compare(anew));
            PgBackRest repository = repository();
            makeRoom(repository, points);
            String archive = continueOrBegin(repository, end(points), anew);
            // First the backlog: while the storage fails, completing more segments would only enlarge it.
            archiveLogs(repository, archive);
            Instant time = Instant.now().truncatedTo(ChronoUnit.SECONDS);
            boolean first = points.stream().noneMatch(point -> point.archive().equals(archive));
            for (Source source : sources) {
                if (first && !repository.hasBackupBefore(archive, source, time)) {
                    return Optional.empty();
                }
            }
            for (Source source : sources) {
                source.commitAfter(time);
            }
            archiveLogs(repository, archive);
            // Read after that time, so that they have all keys and schemas that the data uses.
            var point = new Point(archive, files.version(), time);
            repository.write(point, files.pack(time));
            if (first) {
                for (Source source : sources) {
                    source.published();
                }
            }
            points.add(point);
            points.stream().filter(old -> old.isObsolete(points)).forEach(repository::delete);
            return Optional.of(point);
        } catch (StackFailure e) {
            // The databases' disk matters more than an unbroken archive.
            if (Backup.WORK.toFile().getUsableSpace() < DiskGuard.KEPT_FREE) {
                releaseLogs();
            }
            throw e;
        }
    }

    private String continueOrBegin(PgBackRest repository, Instant archived, boolean anew) throws SQLException {
        List<Mark> marks = marks();
        String current = archiveOf(marks);
        if (!anew
                && marks.stream()
                        .allMatch(mark -> mark.hasLog()
                                && mark.archive().equals(current)
                                && mark.location().equals(location)
                                && !mark.point().isBefore(archived))) {
            return current;
        }
        String archive = installation(marks) + "-" + System.currentTimeMillis();
        sources.forEach(source -> repository.create(archive, source));
        for (Source source : sources) {
            source.begin(archive, location, archived);
        }
        return archive;
    }

    private void archiveLogs(PgBackRest repository, String archive) throws SQLException {
        for (Source source : sources) {
            if (!source.archiveLog(segment -> repository.push(archive, source, segment))) {
                releaseLogs();
                throw new StackFailure(
                        "The log of " + source.service() + " does not continue its archive, so a new one begins.");
            }
        }
    }

    private void releaseLogs() throws SQLException {
        for (Source source : sources) {
            source.releaseLog();
        }
    }

    /** Copies the databases, so that a restore has less of the logs to replay. Deletes what no restore needs. */
    void backUp() throws IOException, SQLException, InterruptedException {
        try (FileChannel lock = open("backup.lock")) {
            lock.lock();
            PgBackRest repository = repository();
            String archive = archiveOf(marks());
            List<Point> points = repository.points();
            for (String other : repository.archives(Point.installationOf(archive))) {
                // A later one has just begun.
                if (other.compareTo(archive) >= 0) {
                    continue;
                }
                if (points.stream().noneMatch(point -> point.archive().equals(other))) {
                    repository.delete(other);
                } else {
                    sources.forEach(source -> repository.expire(other, source, false));
                }
            }
            for (Source source : sources) {
                repository.expire(archive, source, false);
                String type = repository.dueType(archive, source);
                new DiskGuard(storage::freeBytes)
                        .run(
                                type.equals(PgBackRest.FULL) ? source.bytes() : 0,
                                () -> repository.backUp(archive, source, type))
                        .orFail("Cannot back up the database of " + source.service());
            }
        }
    }

    /** On a disk that is almost full, keeps only what the latest point needs. */
    private void makeRoom(PgBackRest repository, List<Point> points) throws IOException {
        if (storage.freeBytes() < 2 * DiskGuard.KEPT_FREE && !points.isEmpty()) {
            Point latest = points.getLast();
            for (Point point : List.copyOf(points)) {
                if (!point.archive().equals(latest.archive())) {
                    points.remove(point);
                    repository.delete(point);
                    repository.delete(point.archive());
                }
            }
            for (Source source : sources) {
                if (repository.latest(latest.archive(), source, PgBackRest.FULL).isBefore(latest.time())) {
                    repository.expire(latest.archive(), source, true);
                }
            }
        }
        new DiskGuard(storage::freeBytes).require(0);
    }

    private PgBackRest repository() throws IOException {
        return new PgBackRest(storage, files.passphrase());
    }

    private List<Mark> marks() throws SQLException {
        var marks = new ArrayList<Mark>();
        for (Source source : sources) {
            marks.add(source.mark());
        }
        return marks;
    }

    private static String archiveOf(List<Mark> marks) {
        return marks.stream().map(Mark::archive).max(String::compareTo).orElseThrow();
    }

    private String installation(List<Mark> marks) throws SQLException {
        String query = "select to_char(installed_on, 'YYYYMMDDHH24MISS')::bigint from flyway_schema_history order by 1";
        return archiveOf(marks).isEmpty()
                ? Long.toString(system.databases().number("order", query))
                : Point.installationOf(archiveOf(marks));
    }

    private static Instant end(List<Point> points) {
        return points.isEmpty() ? Instant.EPOCH : points.getLast().time();
    }

    private static FileChannel open(String lock) throws IOException {
        return FileChannel.open(Backup.WORK.resolve(lock), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }
}
