package dev.paysaga.console.finance;

import static java.util.Objects.requireNonNullElse;

import dev.paysaga.console.client.Reply;
import dev.paysaga.console.page.Pages;
import dev.paysaga.console.page.Query;
import dev.paysaga.saga.web.Csv;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.servlet.View;

/** Account statements and the journal. */
@Controller
@RequestMapping("/finance")
public class ReportPages {

    /** The file has all lines. */
    private static final int LINES_SHOWN = 500;

    private final Pages pages;
    private final FinanceCalls calls;

    ReportPages(Pages pages, FinanceCalls calls) {
        this.pages = pages;
        this.calls = calls;
    }

    /** As entered; a bound is empty if it is open. */
    public record Period(String from, String to, String zone) {

        private Query query() {
            return new Query().with("from", from).with("to", to).with("zone", zone);
        }
    }

    /** @param reply null until an account is entered */
    public record StatementContent(
            String merchantId,
            String accountId,
            Period period,
            @Nullable Reply<AccountStatementItem> reply) {

        public String csv() {
            return "/finance/statement"
                    + new Query()
                            .with("merchantId", merchantId)
                            .with("accountId", accountId)
                            .with("from", period.from())
                            .with("to", period.to())
                            .with("timeZone", period.zone())
                            .with("csv", true);
        }
    }

    public static String statementAddress(String merchantId, String accountId) {
        return "/finance/statement" + new Query().with("merchantId", merchantId).with("accountId", accountId);
    }

    /** A page without dates shows this month. A download without them has all transfers, as links of earlier releases expect. */
    @GetMapping("/statement")
    View statement(
            @RequestParam(defaultValue = "") String merchantId,
            @RequestParam(defaultValue = "") String accountId,
            @RequestParam(required = false) @Nullable String from,
            @RequestParam(defaultValue = "") String to,
            @RequestParam(defaultValue = "UTC") String timeZone,
            @RequestParam(defaultValue = "false") boolean csv) {
        String thisMonth = LocalDate.now(ZoneOffset.UTC).withDayOfMonth(1).toString();
        var period = new Period(requireNonNullElse(from, csv || !to.isEmpty() ? "" : thisMonth), to, timeZone);
        String path = "v1/accounts/statement"
                + period.query().with("merchantId", merchantId.strip()).with("accountId", accountId);
        Reply<AccountStatementItem> reply = null;
        if (!merchantId.isBlank() && !accountId.isBlank()) {
            if (csv) {
                return calls.download(path + "&format=csv", Csv.TYPE, "statement.csv");
            }
            reply = calls.ask(path + "&limit=" + LINES_SHOWN, AccountStatementItem.class);
        }
        return pages.show("finance/statement", new StatementContent(merchantId, accountId, period, reply));
    }

    /** A download without {@code by} is by posting date, as links of earlier releases expect. */
    @GetMapping("/journal")
    View journal(
            @RequestParam(defaultValue = "") String from,
            @RequestParam(defaultValue = "") String to,
            @RequestParam(defaultValue = "") String timeZone,
            @RequestParam(defaultValue = "") String by,
            @RequestParam(defaultValue = "") String format) {
        String path = (by.equals("booking") ? "v1/ledger/journal/by-booking-date" : "v1/ledger/journal")
                + new Period(from, to, timeZone).query().with("format", format);
        return switch (format) {
            case "" ->
                pages.show(
                        "finance/journal",
                        from.isEmpty() && to.isEmpty() ? lastMonth(timeZone) : new Period(from, to, timeZone));
            case "csv" -> calls.download(path, Csv.TYPE, "journal.csv");
            default -> calls.download(path, "text/plain;charset=UTF-8", "paysaga.journal");
        };
    }

    private static Period lastMonth(String zone) {
        LocalDate first = LocalDate.now(ZoneOffset.UTC).withDayOfMonth(1);
        return new Period(first.minusMonths(1).toString(), first.toString(), zone);
    }
}
