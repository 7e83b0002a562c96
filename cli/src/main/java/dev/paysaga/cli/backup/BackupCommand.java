package dev.paysaga.cli.backup;

import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.Probe;
import dev.paysaga.cli.processes.Program;
import dev.paysaga.cli.processes.Sql;
import dev.paysaga.cli.processes.StackFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "backup",
        description = "Backs up a server installation while it runs: databases, schemas, settings and keys.")
public final class BackupCommand extends PaysagaCommand {

    private static final Pattern INTERVAL = Pattern.compile("([1-9][0-9]{0,3}) *(m|min|h|d)");

    /** The wait after a failure, and for the other containers after a reboot. */
    private static final Duration RETRY = Duration.ofMinutes(5);

    /** The console reads this row, and opens a work order if a backup fails or is overdue. */
    private static final String EXPECT = """
            insert into backup_status (expected_every, same_machine) values (?::interval, ?)
            on conflict (id) do update set expected_every = excluded.expected_every, same_machine = excluded.same_machine
            returning id
            """;

    private static final int UNFIT_REPOSITORY = 3;

    private static final String DUMPS = "update backup_status set dump_bytes = ?, dumping = ? returning id";
    private static final String SUCCEEDED =
            "update backup_status set succeeded_at = ?::timestamptz, failed_at = null, error = null returning id";
    private static final String FAILED = "update backup_status set failed_at = now(), error = ? returning id";

    @Option(
            names = "--every",
            paramLabel = "TIME",
            description = "Keep running, and back up at this interval, such as 30m, 1h or 1d.")
    private @Nullable String every;

    @Option(names = "--new-repository", description = "Create the repository again if it has disappeared.")
    private boolean newRepository;

    @Option(names = "--check-settings", hidden = true)
    private boolean checkSettings;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (checkSettings) {
            return checkSettings();
        }
        PaymentSystem system = system();
        if (!system.ports().onServer()) {
            throw new StackFailure("Backups need a server installation: see docs/operate/server.md.");
        }
        if (every == null) {
            return backUp(system) ? 0 : 1;
        }
        Duration interval = interval(every);
        boolean sameMachine = Backup.storage().isOnThisMachine();
        Await.holds(RETRY, () -> isUp(system));
        // The first backup is made at once, so that a changed repository is tried while the operator watches.
        while (true) {
            Instant next = Instant.now().plus(interval);
            record(system, EXPECT, interval.toString(), sameMachine);
            Thread.sleep(backUp(system) ? Duration.between(Instant.now(), next) : RETRY);
        }
    }

    /** For deploy/server/start.sh, which undoes changes of server.env but not of backup.env. */
    private int checkSettings() throws IOException {
        interval(System.getenv().getOrDefault("PAYSAGA_BACKUP_EVERY", "1h"));
        try {
            Backup.storage().requireLasting(Mounts.read());
            return 0;
        } catch (StackFailure e) {
            note("paysaga: " + e.getMessage());
            return UNFIT_REPOSITORY;
        }
    }

    static Duration interval(String text) {
        Matcher interval = INTERVAL.matcher(text.strip().toLowerCase(Locale.ROOT));
        if (!interval.matches()) {
            throw new StackFailure(
                    "'" + text + "' is not an interval between backups. Write one such as 30m, 1h or 1d.");
        }
        return Duration.ofMinutes(Long.parseLong(interval.group(1))
                * switch (interval.group(2)) {
                    case "h" -> 60;
                    case "d" -> 24 * 60;
                    default -> 1;
                });
    }

    private static boolean isUp(PaymentSystem system) {
        int registry = system.ports().management("registry").number();
        return Databases.ALL.stream().allMatch(system::isHealthy)
                && Probe.healthy(system.ports().host("registry"), registry, "/health/ready");
    }

    private boolean backUp(PaymentSystem system) throws InterruptedException {
        try (var backup = new Backup(system)) {
            backup.prepareRepository(newRepository);
            Restic.Entry stored = store(system, backup);
            Terminal.OUT.println("Stored the backup " + stored.id() + " of " + stored.time() + ".");
            if (every != null) {
                backup.repository().checkNextPart(Backup.WORK.resolve("checked-part"));
                Program deleted = backup.repository().deleteOld(stored.installation());
                if (deleted.exitCode() != 0) {
                    // A repository may be append-only on purpose.
                    note("Old backups were not deleted: " + deleted.errors().strip());
                }
            }
            record(system, SUCCEEDED, stored.time().toString());
            return true;
        } catch (IOException | SQLException | StackFailure | UncheckedIOException e) {
            String cause = e instanceof FileSystemException ? e.toString() : String.valueOf(e.getMessage());
            note("paysaga: " + cause);
            record(system, FAILED, cause);
            return false;
        }
    }

    /** The console's disk warning allows for the dumps. */
    private Restic.Entry store(PaymentSystem system, Backup backup)
            throws IOException, InterruptedException, SQLException {
        long bytes = backup.expectedBytes();
        if (every != null) {
            makeRoom(backup, bytes);
        }
        record(system, DUMPS, bytes, true);
        try {
            return backup.store(bytes);
        } finally {
            record(system, DUMPS, bytes, false);
        }
    }

    private void makeRoom(Backup backup, long bytes) throws InterruptedException, SQLException {
        try {
            if (backup.makeRoom(bytes)) {
                note("The backups' disk is almost full. Only the newest, daily and monthly backups were kept.");
            }
        } catch (IOException | StackFailure e) {
            // The backup may still fit.
            note(String.valueOf(e.getMessage()));
        }
    }

    private void record(PaymentSystem system, String statement, Object... parameters) {
        try (Connection console = system.databases().administer(Databases.CONSOLE)) {
            Sql.list(console, statement, row -> true, parameters);
        } catch (SQLException e) {
            note("Could not record the state of backups in the console's database: " + e.getMessage());
        }
    }
}
