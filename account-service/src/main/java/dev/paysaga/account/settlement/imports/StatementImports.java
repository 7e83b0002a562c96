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
import dev.paysaga.saga.web.Problem;
import dev.paysaga.statements.CsvMapping;
import dev.paysaga.statements.StatementException;
import dev.paysaga.statements.StatementFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/** Imports statement files: all lines of an upload, or none. A replica holds one upload at a time, which bounds its memory. */
@Component
final class StatementImports {

    private static final Duration QUEUE_TIMEOUT = Duration.ofSeconds(20);

    private final Semaphore turn = new Semaphore(1, true);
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

    /** @param closing the operator's closing balance, for a file that has none */
    record Request(String source, @Nullable StatedBalance closing, boolean dryRun, String actor) {}

    ImportResult importFile(Request request, Upload upload) {
        awaitTurn();
        // Parsing never blocks, so on a virtual thread it would occupy a carrier thread that payments need.
        try (var thread = Executors.newSingleThreadExecutor(
                Thread.ofPlatform().name("statement-import").factory())) {
            return CompletableFuture.supplyAsync(() -> readAndImport(request, upload), thread)
                    .join();
        } catch (CompletionException e) {
            upload.discardRest();
            throw switch (e.getCause()) {
                case Refusal refusal -> Refusals.problem(refusal);
                case StatementException unreadable -> Refusals.problem(unreadable);
                case RuntimeException other -> other;
                case null, default -> e;
            };
        } finally {
            turn.release();
        }
    }

    private void awaitTurn() {
        try {
            if (turn.tryAcquire(QUEUE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw Problem.of(HttpStatus.SERVICE_UNAVAILABLE, "import-busy", "Another import is running. Try again shortly.")
                .withHeader(HttpHeaders.RETRY_AFTER, "10");
    }

    private ImportResult readAndImport(Request request, Upload upload) {
        Source source = sources.get(request.source());
        LocalDate today = LocalDate.ofInstant(clock.now(), source.zone());
        if (request.closing() instanceof StatedBalance closing && closing.date().isAfter(today.plusDays(1))) {
            throw new InvalidRequest("date", "must not be in the future");
        }
        CsvMapping mapping = source.mapping() instanceof String json
                ? CsvMapping.parse(json.getBytes(StandardCharsets.UTF_8))
                : null;
        var pace = new BackgroundPace(properties.pauseFactor());
        Charset charset = source.charset() instanceof String name ? Charset.forName(name) : null;
        var files = new StatementFiles(mapping, charset, source.zone(), pace::pause);
        try {
            upload.readInto(files);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        SourceStatement.Selection own = SourceStatement.select(source, files.files(), request.closing(), today);
        return Objects.requireNonNull(transaction.execute(status -> {
            Source locked = sources.lockActive(source.name());
            boolean known = store.isKnownFile(locked, files.sha256());
            var run = new ImportRun(store, locked, request.dryRun(), pace::pause);
            if (locked.type() == Source.Type.BANK) {
                run.addBank(own.statements(), known && request.closing() == null);
            } else {
                own.statements().forEach(run::addProvider);
            }
            return run.finishFile(files, known, own.otherAccounts(), request.actor());
        }));
    }
}
