package dev.paysaga.chaos.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.chaos.faults.Fault;
import dev.paysaga.chaos.faults.RunLog;
import dev.paysaga.chaos.faults.RunLog.Outage;
import dev.paysaga.chaos.page.OrderTime.Series;
import dev.paysaga.chaos.verdict.ChaosResult;
import dev.paysaga.chaos.verdict.Evidence;
import dev.paysaga.chaos.verdict.StepTable;
import dev.paysaga.chaos.verdict.StepTable.Cell;
import dev.paysaga.chaos.verdict.StepTable.Point;
import dev.paysaga.reconciliation.Difference;
import dev.paysaga.reconciliation.Report;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RunPageTest {

    private static final String ORDER = new UUID(0, 0).toString();
    private static final String MARKUP = "\"><script>alert(1)</script>";

    @Test
    void a_difference_and_its_cell_link_to_the_timeline_and_all_text_stays_text() {
        ChaosResult result = result(
                List.of(new Difference("event-lost", "an event", "of " + ORDER + MARKUP)),
                new Cell(Point.BEFORE_COMMIT, true, List.of(ORDER)),
                new Cell(Point.BEFORE_KAFKA, false, List.of()),
                new Cell(Point.BEFORE_RECORD, true, List.of("another")));

        String html = page(result, List.of(order(0, 0, 50)), List.of(outage(0, MARKUP)))
                .html();

        assertThat(html)
                .contains(
                        "NOT CLEAN",
                        "href=\"#" + ORDER + "\">WRONG",
                        "id=\"" + ORDER,
                        "&lt;script&gt;",
                        "dot WRONG\" d=")
                .doesNotContain("<script", "://");
        assertThat(result.markdown().replaceAll(" +", " ")).contains("| WRONG | n/a | ok |");
    }

    @Test
    void a_missed_point_makes_the_run_inconclusive() {
        ChaosResult result = result(List.of(), new Cell(Point.BEFORE_KAFKA, true, List.of()));

        assertThat(result.verdict().exitCode()).isEqualTo(3);
        assertThat(page(result, List.of(), List.of()).html())
                .contains(">MISSED<", "Missed: refund, order")
                .doesNotContain("was lost or doubled");
    }

    @Test
    void an_hour_with_a_fault_every_second_stays_below_two_megabytes() {
        var random = new Random(1);
        List<OrderTime> orders = IntStream.range(0, 360_000)
                .mapToObj(number -> order(number, number * 10L, (long) Math.pow(10, 1 + 5 * random.nextDouble())))
                .toList();
        List<Outage> outages = IntStream.range(0, 3_600)
                .mapToObj(second -> outage(second, "notification→notification-db cut off for 24.9 s"))
                .toList();
        List<Difference> wrong = orders.stream()
                .limit(2_000)
                .map(order -> new Difference("order-lost", order.orderId(), "x".repeat(2_000)))
                .toList();

        String html = page(result(wrong), orders, outages).html();

        assertThat(html.getBytes(StandardCharsets.UTF_8).length).isLessThan(2_000_000);
        assertThat(html).contains("59:30", "Showing 40 of 2,000");
    }

    @Test
    void labels_that_would_overlap_get_rows_and_a_slow_order_is_drawn_higher() {
        Plot plot = Plot.of(
                        List.of(order(2, 0, 10), order(5, 199_000, 600_000)),
                        List.of(outage(0, "a"), outage(2, "b"), outage(100, "c")))
                .getFirst();

        assertThat(plot.bands())
                .map(band -> band.from() + "-" + band.to() + "-" + band.until() + " at " + band.y())
                .containsExactly("0-10-60 at -12", "10-20-70 at -36", "500-510-560 at -12");
        assertThat(plot.dots()).isEqualTo(Map.of(Series.WALLET, "M0 280h0M995 0h0"));
    }

    private static OrderTime order(int number, long at, long millis) {
        return new OrderTime(
                new UUID(0, number).toString(),
                Instant.ofEpochMilli(at),
                Duration.ofMillis(millis),
                Series.values()[number % 3]);
    }

    private static Outage outage(int second, String label) {
        return new Outage(
                Fault.KILL,
                label,
                Instant.ofEpochSecond(second),
                Instant.ofEpochSecond(second + 2L),
                Duration.ofSeconds(10),
                true);
    }

    private static RunPage page(ChaosResult result, List<OrderTime> orders, List<Outage> outages) {
        return new RunPage(
                result,
                MARKUP,
                List.of(MARKUP),
                orders,
                outages,
                id -> Collections.nCopies(100, new RunLog.Entry(Instant.EPOCH, MARKUP + id)));
    }

    private static ChaosResult result(List<Difference> wrong, Cell... cells) {
        var table = new StepTable(List.of(new StepTable.Row("refund", "order", MARKUP, List.of(cells))));
        var evidence = new Evidence(
                Evidence.Faults.injected(1), new Evidence.Clients(1, 1, "", List.of()), List.of(), true, table);
        return new ChaosResult(
                0,
                MARKUP,
                "",
                new Report(List.of(), Map.of(), Map.of(), Set.of()),
                wrong,
                Map.of(),
                Map.of(MARKUP, 1L),
                List.of(),
                evidence);
    }
}
