package dev.paysaga.account.reports;

import dev.paysaga.account.accounts.AccountService;
import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.ledger.domain.Currencies;
import dev.paysaga.account.reports.domain.AccountEntries;
import dev.paysaga.account.reports.domain.AccountSums;
import dev.paysaga.account.reports.domain.AccountTotals;
import dev.paysaga.account.reports.domain.ChartOfAccounts;
import dev.paysaga.account.reports.domain.HledgerJournal;
import dev.paysaga.account.reports.domain.Report;
import dev.paysaga.account.reports.domain.ReportPeriod;
import dev.paysaga.account.settlement.proof.BookingDates;
import dev.paysaga.account.shared.Owner;
import dev.paysaga.account.shared.Scopes;
import dev.paysaga.saga.openapi.ApiOperation;
import dev.paysaga.saga.web.Caller;
import dev.paysaga.saga.web.Csv;
import dev.paysaga.saga.web.Download;
import dev.paysaga.saga.web.InvalidRequest;
import dev.paysaga.saga.web.Problem;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Streams account statements, the journal, and the trial balance of a period. */
@RestController
class ReportApi {

    private static final String BUSY = "503 too-many-reports";
    private static final int WAIT_SECONDS = 2;
    private static final int JSON_LINES = 500;

    /** A report holds a database connection until it has been sent. Merchants cannot use up the operators' share. */
    private final Semaphore merchants = new Semaphore(2, true);

    private final Semaphore operators = new Semaphore(2, true);

    private final AccountService accounts;
    private final LedgerReports reports;
    private final BookingDates dates;
    private final JsonMapper json;

    ReportApi(AccountService accounts, LedgerReports reports, BookingDates dates, JsonMapper json) {
        this.accounts = accounts;
        this.reports = reports;
        this.dates = dates;
        this.json = json.rebuild()
                .disable(SerializationFeature.FLUSH_AFTER_WRITE_VALUE)
                .build();
    }

    @GetMapping("/v1/accounts/{accountId}/statement")
    @PreAuthorize(Scopes.READ)
    @ApiOperation(
            value = "Returns an account's statement for a period; format is json or csv",
            responseTypes = {MediaType.APPLICATION_JSON_VALUE, "text/csv"},
            problems = BUSY)
    void statement(
            @PathVariable String accountId,
            @RequestParam @Nullable String merchantId,
            @RequestParam @Nullable String from,
            @RequestParam @Nullable String to,
            @RequestParam(defaultValue = "UTC") String zone,
            @RequestParam(defaultValue = "json") String format,
            @RequestParam @Nullable Integer limit,
            Caller caller,
            HttpServletResponse response)
            throws IOException {
        ReportPeriod period = PeriodParameters.read(from, to, zone);
        boolean csv = isCsv(format, "json");
        if (limit != null && (limit < 0 || csv)) {
            throw new InvalidRequest("limit", "must be at least 0, and needs the format json");
        }
        Account account = accounts.find(Owner.readBy(caller, merchantId), accountId);
        if (csv) {
            send(
                    caller,
                    response,
                    Csv.TYPE,
                    "statement.csv",
                    text(out ->
                            reports.statement(account.key(), period, null, new CsvStatement(account, period, out))));
        } else {
            send(
                    caller,
                    response,
                    MediaType.APPLICATION_JSON_VALUE,
                    "statement.json",
                    out -> reports.statement(
                            account.key(),
                            period,
                            limit == null ? null : limit + 1L,
                            new JsonStatement(
                                    account,
                                    period,
                                    limit == null ? Long.MAX_VALUE : limit,
                                    json.createGenerator(out))));
        }
    }

    /** Without {@code accountId}, this path reads the account named "statement". */
    @GetMapping(path = "/v1/accounts/statement", params = "accountId")
    @PreAuthorize(Scopes.READ)
    @ApiOperation(
            value = "Returns the statement of an account of any name; format is json or csv",
            responseTypes = {MediaType.APPLICATION_JSON_VALUE, "text/csv"},
            problems = {"404 not-found", BUSY})
    void namedStatement(
            @RequestParam String accountId,
            @RequestParam @Nullable String merchantId,
            @RequestParam @Nullable String from,
            @RequestParam @Nullable String to,
            @RequestParam(defaultValue = "UTC") String zone,
            @RequestParam(defaultValue = "json") String format,
            @RequestParam @Nullable Integer limit,
            Caller caller,
            HttpServletResponse response)
            throws IOException {
        statement(accountId, merchantId, from, to, zone, format, limit, caller, response);
    }

    @GetMapping("/v1/ledger/journal")
    @PreAuthorize(Scopes.OPS_READ)
    @ApiOperation(
            value = "Exports the ledger for a period by posting date; format is hledger or csv",
            responseTypes = {MediaType.TEXT_PLAIN_VALUE, "text/csv"},
            problems = BUSY)
    void journal(
            @RequestParam @Nullable String from,
            @RequestParam @Nullable String to,
            @RequestParam(defaultValue = "UTC") String zone,
            @RequestParam(defaultValue = "hledger") String format,
            Caller caller,
            HttpServletResponse response)
            throws IOException {
        export(PeriodParameters.read(from, to, zone), false, format, caller, response);
    }

    @GetMapping("/v1/ledger/journal/by-booking-date")
    @PreAuthorize(Scopes.OPS_READ)
    @ApiOperation(
            value = "Exports the ledger for a period by the booking dates of statements; format is hledger or csv",
            responseTypes = {MediaType.TEXT_PLAIN_VALUE, "text/csv"},
            problems = BUSY)
    void journalByBookingDate(
            @RequestParam @Nullable String from,
            @RequestParam @Nullable String to,
            @RequestParam @Nullable String zone,
            @RequestParam(defaultValue = "hledger") String format,
            Caller caller,
            HttpServletResponse response)
            throws IOException {
        export(PeriodParameters.readDays(from, to, bookingZone(zone)), true, format, caller, response);
    }

    @GetMapping("/v1/ledger/trial-balance/accounts")
    @PreAuthorize(Scopes.OPS_READ)
    @ApiOperation(
            value =
                    "Adds up the journal by booking date for each account, through the end of a date; format is json or csv",
            responseTypes = {MediaType.APPLICATION_JSON_VALUE, "text/csv"},
            problems = BUSY)
    void trialBalance(
            @RequestParam @Nullable String from,
            @RequestParam @Nullable String date,
            @RequestParam @Nullable String zone,
            @RequestParam(defaultValue = "json") String format,
            HttpServletResponse response)
            throws IOException {
        ReportPeriod period = PeriodParameters.through(from, date, bookingZone(zone));
        boolean csv = isCsv(format, "json");
        sendText(response, csv, "trial-balance", out -> {
            var sums = new AccountSums(period);
            reports.journalByBookingDate(period, sums);
            if (csv) {
                CsvTrialBalance.accounts(sums.result(), out);
            } else {
                out.accept(json.writeValueAsString(sums.result()));
            }
        });
    }

    /** @param lines the opening line, the first entries, and the closing line */
    record AccountLines(AccountTotals totals, List<AccountEntries.Line> lines, boolean hasMore) {}

    @GetMapping("/v1/ledger/trial-balance/lines")
    @PreAuthorize(Scopes.OPS_READ)
    @ApiOperation(
            value =
                    "Lists the entries of some of the trial balance's accounts, separated by commas; format is json, with the first 500, or csv",
            responseTypes = {MediaType.APPLICATION_JSON_VALUE, "text/csv"},
            problems = BUSY)
    void trialBalanceLines(
            @RequestParam String account,
            @RequestParam String currency,
            @RequestParam @Nullable String from,
            @RequestParam @Nullable String date,
            @RequestParam @Nullable String zone,
            @RequestParam(defaultValue = "json") String format,
            HttpServletResponse response)
            throws IOException {
        ReportPeriod period = PeriodParameters.through(from, date, bookingZone(zone));
        List<String> names = List.of(account.strip().split("\\s*,\\s*", -1));
        String code = currency.strip().toUpperCase(Locale.ROOT);
        if (!Currencies.isMoney(code)) {
            throw new InvalidRequest("currency", "must be an ISO 4217 code such as EUR");
        }
        boolean csv = isCsv(format, "json");
        sendText(response, csv, "account-lines", out -> {
            var lines = new ArrayList<AccountEntries.Line>();
            var more = new AtomicBoolean();
            var entries = new AccountEntries(
                    names,
                    code,
                    period,
                    csv
                            ? CsvTrialBalance.lines(code, out)
                            : line -> {
                                if (lines.size() <= JSON_LINES || line.cause() == null) {
                                    lines.add(line);
                                } else {
                                    more.set(true);
                                }
                            });
            reports.journalByBookingDate(period, entries);
            if (!csv) {
                out.accept(json.writeValueAsString(new AccountLines(entries.totals(), lines, more.get())));
            }
        });
    }

    private String bookingZone(@Nullable String zone) {
        return zone == null || zone.isBlank() ? dates.zone().getId() : zone;
    }

    private void sendText(HttpServletResponse response, boolean csv, String name, Consumer<Consumer<String>> report)
            throws IOException {
        send(
                Caller.current().orElseThrow(),
                response,
                csv ? Csv.TYPE : MediaType.APPLICATION_JSON_VALUE,
                name + (csv ? ".csv" : ".json"),
                text(report));
    }

    private void export(
            ReportPeriod period, boolean byBookingDate, String format, Caller caller, HttpServletResponse response)
            throws IOException {
        BiConsumer<ReportPeriod, Report<ChartOfAccounts>> read =
                byBookingDate ? reports::journalByBookingDate : reports::journal;
        if (isCsv(format, "hledger")) {
            send(
                    caller,
                    response,
                    Csv.TYPE,
                    "journal.csv",
                    text(out -> read.accept(period, new CsvJournal(period, out))));
        } else {
            send(
                    caller,
                    response,
                    "text/plain;charset=UTF-8",
                    "paysaga.journal",
                    text(out -> read.accept(period, new HledgerJournal(period, byBookingDate, out))));
        }
    }

    private static boolean isCsv(String format, String other) {
        boolean csv = format.strip().equalsIgnoreCase("csv");
        if (!csv && !format.strip().equalsIgnoreCase(other)) {
            throw new InvalidRequest("format", "must be " + other + " or csv");
        }
        return csv;
    }

    private static Download.Content text(Consumer<Consumer<String>> report) {
        return out -> report.accept(text -> {
            try {
                out.write(text.getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    private void send(Caller caller, HttpServletResponse response, String type, String name, Download.Content content)
            throws IOException {
        Semaphore readers = Owner.isOperator(caller) ? operators : merchants;
        if (!acquire(readers)) {
            throw Problem.of(
                            HttpStatus.SERVICE_UNAVAILABLE,
                            "too-many-reports",
                            "Other reports are running. Try again shortly.")
                    .withHeader(HttpHeaders.RETRY_AFTER, "5");
        }
        try {
            Download.send(response, type, name, content);
        } finally {
            readers.release();
        }
    }

    private static boolean acquire(Semaphore readers) {
        try {
            return readers.tryAcquire(WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
