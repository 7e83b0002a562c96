package dev.paysaga.chaos.verdict;

import dev.paysaga.reconciliation.Difference;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which order was at which point of which step when the step's service was killed. */
public record StepTable(List<Row> rows) {

    /** Of a run with faults at random times. */
    public static final StepTable NONE = new StepTable(List.of());

    public static final String LEGEND =
            "ok: an order was at this point when its service was killed, and ended correctly."
                    + " WRONG: it ended wrongly. MISSED: none was there. n/a: the step has no such point, because it publishes nothing.";

    public enum Point {
        BEFORE_COMMIT("before commit"),
        BEFORE_KAFKA("before Kafka"),
        BEFORE_RECORD("before position");

        private final String text;

        Point(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    public enum Result {
        PASSED("ok"),
        FAILED("WRONG"),
        MISSED("MISSED"),
        ABSENT("n/a");

        private final String text;

        Result(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    /** @param orders the ids of those that were seen at this point */
    public record Cell(Point point, boolean exists, List<String> orders) {

        public Result result(List<Difference> wrong) {
            if (orders.isEmpty()) {
                return exists ? Result.MISSED : Result.ABSENT;
            }
            return wrongOrder(wrong).isPresent() ? Result.FAILED : Result.PASSED;
        }

        public Optional<String> wrongOrder(List<Difference> wrong) {
            return orders.stream()
                    .filter(order -> wrong.stream()
                            .anyMatch(difference -> difference.toString().contains(order)))
                    .findFirst();
        }

        public boolean isMissed() {
            return exists && orders.isEmpty();
        }
    }

    /** @param cells one for each point */
    public record Row(String flow, String service, String step, List<Cell> cells) {

        private Stream<String> results(List<Difference> wrong) {
            return cells.stream().map(cell -> cell.result(wrong).text());
        }
    }

    /** Names each point at which no order was seen. */
    List<String> missed() {
        return rows.stream()
                .flatMap(row -> row.cells().stream()
                        .filter(Cell::isMissed)
                        .map(cell -> String.join(
                                ", ",
                                row.flow(),
                                row.service(),
                                row.step(),
                                cell.point().text())))
                .toList();
    }

    public long count(Result result, List<Difference> wrong) {
        return rows.stream()
                .flatMap(row -> row.cells().stream())
                .filter(cell -> cell.result(wrong) == result)
                .count();
    }

    /** In the order of the rows. */
    public Map<String, List<Row>> byFlow() {
        return rows.stream().collect(Collectors.groupingBy(Row::flow, LinkedHashMap::new, Collectors.toList()));
    }

    /** One table for each flow. */
    String markdown(List<Difference> wrong) {
        var text = new StringBuilder();
        byFlow().forEach((flow, steps) -> {
            text.append(markdownLine("killed", flow, Stream.of(Point.values()).map(Point::text)));
            text.append(markdownLine("---", "---", Stream.of(Point.values()).map(point -> "---")));
            steps.forEach(row -> text.append(markdownLine(row.service(), row.step(), row.results(wrong))));
            text.append('\n');
        });
        return rows.isEmpty() ? "" : text + LEGEND + "\n\n";
    }

    /** The same for a terminal. */
    String text(List<Difference> wrong) {
        var text = new StringBuilder();
        byFlow().forEach((flow, steps) -> {
            text.append(textLine("killed", flow, Stream.of(Point.values()).map(Point::text)));
            steps.forEach(row -> text.append(textLine(row.service(), row.step(), row.results(wrong))));
            text.append('\n');
        });
        return rows.isEmpty() ? "" : text + LEGEND.replace(". ", ".\n").indent(2) + "\n";
    }

    private static String textLine(String service, String step, Stream<String> cells) {
        String results = cells.map(cell -> "  %-15s".formatted(cell)).collect(Collectors.joining());
        return "  %-12s  %-42s%s".formatted(service, step, results).stripTrailing() + "\n";
    }

    private static String markdownLine(String service, String step, Stream<String> cells) {
        return "| %-12s | %-42s |".formatted(service, step)
                + cells.map(cell -> " %-15s |".formatted(cell)).collect(Collectors.joining()) + "\n";
    }
}
