package dev.paysaga.cli.backup;

import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.processes.StackFailure;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The steps of a restore. deploy/server/restore.sh calls them, and starts the containers in between. */
@Command(name = "restore", description = "Restores a server installation from a backup, on a server without data.")
public final class RestoreCommand extends PaysagaCommand {

    /** restore.sh then asks for it. */
    private static final int WRONG_PASSPHRASE = 3;

    private enum Step {
        FETCH,
        LOAD,
        CATCH_UP
    }

    @Parameters(paramLabel = "ID", arity = "0..1", description = "The backup; by default the latest.")
    private @Nullable String id;

    @Option(names = "--list", description = "Only list the backups.")
    private boolean list;

    @Option(names = "--check", description = "Only read the backup, and check that it can be restored.")
    private boolean check;

    @Option(names = "--build", description = "Replace the installed release with the checkout first.")
    @SuppressWarnings("unused") // restore.sh takes it; this is its help
    private boolean build;

    @Option(names = "--step", hidden = true)
    private Step step = Step.FETCH;

    @Override
    public Integer call() throws InterruptedException {
        try (var backup = new Backup(system())) {
            switch (step) {
                case FETCH -> fetch(backup);
                case LOAD -> {
                    new LostSpan(system()).record(backup.load().time());
                    backup.discard();
                }
                case CATCH_UP -> new LostSpan(system()).awaitCatchUp(Terminal.OUT);
            }
            return 0;
        } catch (Restic.WrongPassphrase e) {
            note("paysaga: " + e.getMessage());
            return WRONG_PASSPHRASE;
        } catch (IOException | SQLException e) {
            throw new StackFailure("The restore failed: " + e, e);
        }
    }

    private void fetch(Backup backup) throws IOException, InterruptedException, SQLException {
        List<Restic.Entry> entries = backup.repository().list();
        if (entries.isEmpty()) {
            throw new StackFailure(
                    "There is no backup. Copy the folder .paysaga/backups to this server, or name the repository"
                            + " in .paysaga/backup.env.");
        }
        if (list) {
            Terminal.OUT.println("ID        TIME                  INSTALLED");
            entries.forEach(entry -> Terminal.OUT.println(entry.id() + "  " + entry.time() + "  "
                    + entry.installation().replace('_', ' ')));
            return;
        }
        Restic.Entry entry =
                choose(entries, id == null && check ? entries.getLast().id() : id);
        boolean needed = false;
        try {
            Manifest manifest = backup.fetch(entry);
            Terminal.OUT.println("The backup " + entry.id() + " of " + entry.time() + " is intact.");
            if (!check) {
                OriginalServer.requireStopped(manifest.publicUrl());
                backup.adoptKeys();
                needed = true;
            }
        } finally {
            if (!needed) {
                backup.discard();
            }
        }
    }

    /** The latest backup may be that of an empty installation, made after the data was lost. */
    static Restic.Entry choose(List<Restic.Entry> entries, @Nullable String id) {
        String hint = " See: ./paysaga restore --list";
        if (id == null) {
            if (entries.stream().map(Restic.Entry::installation).distinct().count() > 1) {
                throw new StackFailure("The repository has backups of several installations, so name the ID." + hint);
            }
            return entries.getLast();
        }
        return entries.stream()
                .filter(entry -> id.strip().toLowerCase(Locale.ROOT).startsWith(entry.id()))
                .findFirst()
                .orElseThrow(() -> new StackFailure("There is no backup " + id + "." + hint));
    }
}
