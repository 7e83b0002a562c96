package dev.paysaga.chaos.page;

import dev.paysaga.chaos.faults.RunLog;
import dev.paysaga.chaos.faults.RunLog.Outage;
import dev.paysaga.chaos.verdict.ChaosResult;
import dev.paysaga.chaos.verdict.OrderTimeline;
import dev.paysaga.reconciliation.Difference;
import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.output.StringOutput;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The page of a run: one file without scripts, whose size is bounded by the limits here and in {@link Plot}.
 *
 * @param command repeats the run
 * @param limits what the run could not test
 * @param timelines reads the history of an order
 */
public record RunPage(
        ChaosResult result,
        String command,
        List<String> limits,
        List<OrderTime> orders,
        List<Outage> outages,
        Function<UUID, List<RunLog.Entry>> timelines) {

    private static final int MOST_SUBJECTS = 40;
    private static final int MOST_OF_SUBJECT = 6;
    private static final int MOST_LINES = 50;
    private static final int MOST_FAULTS = 10;
    private static final int LONGEST_TEXT = 300;

    /** @param orderId empty if the subject is no order, and so has no timeline */
    public record Finding(String subject, String orderId, List<Difference> differences, List<RunLog.Entry> timeline) {}

    public String html() {
        var html = new StringOutput();
        TemplateEngine.createPrecompiled(ContentType.Html).render("chaos/run.jte", this, html);
        return html.toString();
    }

    public List<Plot> plots() {
        Set<String> wrong = bySubject().keySet();
        return Plot.of(
                orders.stream()
                        .map(order -> wrong.contains(order.orderId()) ? order.wrong() : order)
                        .toList(),
                outages);
    }

    /** Those of the first subjects. */
    public List<Finding> findings() {
        return bySubject().entrySet().stream()
                .limit(MOST_SUBJECTS)
                .map(found -> {
                    List<RunLog.Entry> timeline = OrderTimeline.ids(found.getKey())
                            .findFirst()
                            .map(timelines)
                            .orElse(List.of());
                    return new Finding(
                            found.getKey(),
                            timeline.isEmpty() ? "" : found.getKey(),
                            found.getValue().stream().limit(MOST_OF_SUBJECT).toList(),
                            withFaults(timeline));
                })
                .toList();
    }

    /** A difference about an event counts for the order that it names. */
    private Map<String, List<Difference>> bySubject() {
        Set<String> known = orders.stream().map(OrderTime::orderId).collect(Collectors.toSet());
        return result.wrong().stream()
                .collect(Collectors.groupingBy(
                        difference -> OrderTimeline.ids(difference.toString())
                                .map(UUID::toString)
                                .filter(known::contains)
                                .findFirst()
                                .orElse(difference.subject()),
                        LinkedHashMap::new,
                        Collectors.toList()));
    }

    private List<RunLog.Entry> withFaults(List<RunLog.Entry> timeline) {
        if (timeline.isEmpty()) {
            return timeline;
        }
        // The fault that has lost an event comes shortly after the order's last entry.
        Instant last = timeline.getLast().at().plusSeconds(20);
        Stream<RunLog.Entry> faults = outages.stream()
                .filter(outage -> outage.to().isAfter(timeline.getFirst().at())
                        && outage.from().isBefore(last))
                .map(outage -> new RunLog.Entry(outage.from(), "FAULT        " + outage.label()));
        Stream<RunLog.Entry> shown = timeline.size() <= MOST_LINES
                ? timeline.stream()
                : Stream.concat(
                        timeline.stream().limit(MOST_LINES),
                        Stream.of(new RunLog.Entry(
                                timeline.getLast().at(), "… and " + (timeline.size() - MOST_LINES) + " more entries")));
        return Stream.concat(shown, faults.limit(MOST_FAULTS))
                .sorted(Comparator.comparing(RunLog.Entry::at))
                .toList();
    }

    /** Why the run is inconclusive. */
    public List<String> missing() {
        return result.evidence().missing().stream().limit(MOST_LINES).toList();
    }

    public String longestRecovery() {
        return outages.stream()
                .max(Comparator.comparing(Outage::recovery))
                .map(outage -> (outage.recovered() ? "" : "> ") + seconds(outage.recovery()))
                .orElse("–");
    }

    public static String shortened(String text) {
        return text.codePointCount(0, text.length()) > LONGEST_TEXT
                ? text.substring(0, text.offsetByCodePoints(0, LONGEST_TEXT)) + "…"
                : text;
    }

    public static String number(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    static String seconds(Duration duration) {
        return String.format(Locale.ROOT, "%.1f s", duration.toMillis() / 1e3);
    }
}
