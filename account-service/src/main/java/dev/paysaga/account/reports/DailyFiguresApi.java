package dev.paysaga.account.reports;

import dev.paysaga.account.invoices.ShareStore;
import dev.paysaga.account.ledger.PeriodSums;
import dev.paysaga.account.ledger.PeriodSums.DayFigures;
import dev.paysaga.account.shared.Scopes;
import dev.paysaga.saga.openapi.ApiOperation;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The business figures of the last 30 days, for operators. */
@RestController
class DailyFiguresApi {

    private static final int DAYS = 30;

    private final PeriodSums sums;
    private final ShareStore shares;

    DailyFiguresApi(PeriodSums sums, ShareStore shares) {
        this.shares = shares;
        this.sums = sums;
    }

    /** @param complete false, and no days, while stored data is being added up */
    record DailyFigures(
            LocalDate firstDay,
            LocalDate lastDay,
            boolean complete,
            List<DayFigures> days,
            List<ShareStore.Received> receivedByTransfer) {}

    @GetMapping("/v1/ledger/daily-figures")
    @ApiOperation("Returns revenue, refunds, fees and declines of the last 30 days")
    @PreAuthorize(Scopes.OPS_READ)
    DailyFigures get(@RequestParam(defaultValue = "UTC") String zone) {
        ZoneId where = PeriodParameters.read(null, null, zone).zone();
        LocalDate today = LocalDate.now(where);
        LocalDate first = today.minusDays(DAYS - 1);
        boolean complete = sums.isCurrent();
        return new DailyFigures(
                first,
                today,
                complete,
                complete ? sums.read(first, DAYS, where) : List.of(),
                shares.receivedSince(first.atStartOfDay(where).toOffsetDateTime()));
    }
}
