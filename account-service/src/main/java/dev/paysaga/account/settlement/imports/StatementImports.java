package dev.paysaga.account.settlement.imports;

import dev.paysaga.account.settlement.BackgroundPace;
import dev.paysaga.account.settlement.ImportStore;
import dev.paysaga.account.settlement.Refusals;
import dev.paysaga.account.settlement.SettlementProperties;
import dev.paysaga.account.settlement.SourceService;
import dev.paysaga.account.settlement.SourceStore;
import dev.paysaga.account.settlement.domain.ImportResult;
import dev.paysaga.account.settlement.domain.Refusal;
import dev.paysaga.account.settlement.domain.Source;
import dev.paysaga.account.settlement.domain.SourceStatement;
import dev.paysaga.account.settlement.domain.StatedBalance;
import dev.paysaga.saga.web.InvalidRequest;
import dev.paysaga.statements.CsvMapping;
import dev.paysaga.statements.StatementException;
import dev.paysaga.statements.StatementFiles;
import dev.paysaga.statements.StatementReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/** Imports statement files: all lines of an upload, or none. */
@Component
final class StatementImports {

    /** Uploads are received and checked against the limits before their turn, so that a slow or oversized one delays no other. */
    private final ImportPermits uploads = new ImportPermits(3);

    /** In containers, temporary files are in memory. Together they may be as large as one upload. */
    private final ImportPermits space = new ImportPermits(StatementReader.MAX_BYTES + Spool.BLOCK_BYTES);

    /** A replica holds the lines of one upload at a time, which bounds its heap. */
    private final ImportPermits turn = new ImportPermits(1);

    private final SourceService sources;
    private final SourceStore clock;
    private final ImportStore store;
    private final SettlementProperties properties;
    private final TransactionOperations transaction;

    StatementImports(
            SourceService sources,
            SourceStore clock,
            ImportStore store,
            SettlementProperties properties,
            TransactionOperations transaction) {
        this.sources = sources;
        this.clock = clock;
        this.store = store;
        this.properties = properties;
        this.transaction = transaction;
    }

    /**
     * @param closing the operator's closing balance, for a file that has none
     * @param allSkipped whether the result lists every skipped row
     */
    record Request(String source, @Nullable StatedBalance closing, boolean dryRun, boolean allSkipped, String actor) {}

    ImportResult importFile(Request request, Upload upload) {
        return uploads.withOne(() -> importOnOwnThread(request, upload));
    }

    private ImportResult importOnOwnThread(Request request, Upload upload) {
        // Parsing never blocks, so on a virtual thread it would occupy a carrier thread that payments need.
        try (var thread = Executors.newSingleThreadExecutor(
                Thread.ofPlatform().name("statement-import").factory())) {
            return CompletableFuture.supplyAsync(() -> receiveAndImport(request, upload), thread)
                    .join();
        } catch (CompletionException e) {
            upload.discardRest();
            throw switch (e.getCause()) {
                case Refusal refusal -> Refusals.problem(refusal);
                case StatementException unreadable -> Refusals.problem(unreadable);
                case RuntimeException other -> other;
                case null, default -> e;
            };
        }
    }

    private ImportResult receiveAndImport(Request request, Upload upload) {
        Source source = sources.get(request.source());
        LocalDate today = LocalDate.ofInstant(clock.now(), source.zone());
        if (request.closing() instanceof StatedBalance closing && closing.date().isAfter(today.plusDays(1))) {
            throw new InvalidRequest("date", "must not be in the future");
        }
        CsvMapping mapping = source.mapping() instanceof String json
                ? CsvMapping.parse(json.getBytes(StandardCharsets.UTF_8))
                : null;
        Charset charset = source.charset() instanceof String name ? Charset.forName(name) : null;
        var files = new StatementFiles(mapping, charset, source.zone());
        try (var spool = new Spool(space)) {
            upload.addTo(files, spool);
            turn.acquire(1);
            try {
                var pace = new BackgroundPace(properties.pauseFactor());
                return store(request, source, files.read(pace::pause), today, pace);
            } finally {
                turn.release(1);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ImportResult store(
            Request request, Source source, StatementFiles.Result files, LocalDate today, BackgroundPace pace) {
        SourceStatement.Selection own = SourceStatement.select(source, files.files(), request.closing(), today);
        return transaction.execute(status -> {
            Source locked = sources.lockActive(source.name());
            boolean known = store.isKnownFile(locked, files.sha256());
            var run = new ImportRun(store, locked, request.dryRun(), pace::pause);
            if (locked.type() == Source.Type.BANK) {
                run.addBank(own.statements(), known && request.closing() == null);
            } else {
                own.statements().forEach(run::addProvider);
            }
            return run.finishFile(files, known, own.otherAccounts(), request.allSkipped(), request.actor());
        });
    }
}
