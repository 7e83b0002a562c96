package dev.paysaga.account.settlement.imports;

import dev.paysaga.account.settlement.LineStore;
import dev.paysaga.account.settlement.LineStore.LineView;
import dev.paysaga.account.settlement.SourceFields;
import dev.paysaga.account.settlement.SourceService;
import dev.paysaga.account.settlement.domain.ImportResult;
import dev.paysaga.account.settlement.domain.StatedBalance;
import dev.paysaga.account.settlement.domain.StatementLine;
import dev.paysaga.account.shared.Scopes;
import dev.paysaga.saga.openapi.ApiOperation;
import dev.paysaga.saga.ops.OpsProperties;
import dev.paysaga.saga.web.Caller;
import dev.paysaga.saga.web.InvalidRequest;
import dev.paysaga.saga.web.Problem;
import jakarta.servlet.http.HttpServletRequest;
import java.io.InputStream;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Imports statements and lists their lines. A repeated import adds nothing, so it takes no Idempotency-Key. */
@RestController
class ImportApi {

    private static final String SOURCE = "/v1/statement-sources/{name}";
    private static final int MAX_PAGE_SIZE = 1000;
    private static final Set<String> IMPORT_PARAMETERS = Set.of("dryRun", "closing", "date", "allSkipped");

    private final StatementImports imports;
    private final ProviderStatements providers;
    private final SourceService sources;
    private final LineStore lines;
    private final OpsProperties ops;

    ImportApi(
            StatementImports imports,
            ProviderStatements providers,
            SourceService sources,
            LineStore lines,
            OpsProperties ops) {
        this.imports = imports;
        this.providers = providers;
        this.sources = sources;
        this.lines = lines;
        this.ops = ops;
    }

    record Lines(List<LineView> lines, boolean hasMore) {}

    /** URL-encoded forms are refused, because the servlet container would consume their body. */
    @PostMapping(
            path = SOURCE + "/imports",
            consumes = {
                "application/octet-stream",
                "application/xml",
                "application/zip",
                "multipart/form-data",
                "application/vnd.ms-excel",
                "text/*"
            })
    @PreAuthorize(Scopes.OPS)
    @ApiOperation(
            value =
                    "Imports a camt, MT940, CSV or ZIP file, or several as multipart/form-data, up to 64 MB; closing and date state its closing balance, and allSkipped lists more than 1,000 skipped rows",
            idempotencyKey = false,
            problems = {
                "409 line-differs",
                "409 source-retired",
                "409 statement-gap",
                "409 statement-ambiguous",
                "422 closing-balance-needed",
                "422 malformed",
                "422 wrong-charset",
                "422 mapping-needed",
                "422 mixed-currencies",
                "422 no-statement",
                "422 statement-unbalanced",
                "422 unknown-format",
                "503 import-busy"
            })
    ImportResult importFile(
            @PathVariable String name,
            @RequestParam(defaultValue = "false") boolean dryRun,
            @RequestParam @Nullable Long closing,
            @RequestParam @Nullable String date,
            @RequestParam(defaultValue = "false") boolean allSkipped,
            InputStream file,
            HttpServletRequest request,
            Caller caller) {
        ops.requireMoneyScope(caller);
        var fields = new SourceFields();
        // A misspelled or empty dryRun must not import the file.
        request.getParameterMap()
                .forEach((parameter, values) -> fields.require(
                        IMPORT_PARAMETERS.contains(parameter) && !values[0].isEmpty(),
                        parameter,
                        "must be dryRun, closing, date or allSkipped, with a value"));
        fields.require((closing == null) == (date == null), "closing", "and date must be given together");
        StatedBalance balance = closing == null || date == null
                ? null
                : new StatedBalance(fields.date("date", date), fields.balance("closing", closing), null);
        fields.check();
        return imports.importFile(
                new StatementImports.Request(name, balance, dryRun, allSkipped, caller.subject()),
                new Upload(file, request));
    }

    @PostMapping(SOURCE + "/fetch")
    @PreAuthorize(Scopes.OPS)
    @ApiOperation(
            value = "Imports a provider's balance transactions now",
            idempotencyKey = false,
            problems = {
                "409 cards-not-configured",
                "409 line-differs",
                "409 no-provider-account",
                "409 source-retired",
                "503 provider-unavailable"
            })
    ImportResult fetch(@PathVariable String name, Caller caller) {
        ops.requireMoneyScope(caller);
        return providers.fetch(name, caller.subject());
    }

    @GetMapping(SOURCE + "/lines")
    @PreAuthorize(Scopes.OPS_READ)
    @ApiOperation(
            "Lists a source's lines in import order, or newest first; from and to limit their booking dates, and after takes the last lineId of the previous page")
    Lines lines(
            @PathVariable String name,
            @RequestParam StatementLine.@Nullable Status status,
            @RequestParam @Nullable String from,
            @RequestParam @Nullable String to,
            @RequestParam(defaultValue = "false") boolean newestFirst,
            @RequestParam @Nullable UUID after,
            @RequestParam(defaultValue = "100") int limit) {
        InvalidRequest.checkLimit(limit, MAX_PAGE_SIZE);
        var fields = new SourceFields();
        var filter = new LineStore.Filter(
                status, fields.optionalDate("from", from), fields.optionalDate("to", to), newestFirst);
        fields.check();
        List<LineView> page = lines.list(sources.get(name).name(), filter, after, limit + 1);
        return new Lines(page.stream().limit(limit).toList(), page.size() > limit);
    }

    @GetMapping("/v1/statement-lines/{lineId}")
    @PreAuthorize(Scopes.OPS_READ)
    @ApiOperation("Reads a statement line")
    LineView line(@PathVariable UUID lineId) {
        return lines.view(lineId).orElseThrow(() -> Problem.notFound("Statement line " + lineId));
    }
}
