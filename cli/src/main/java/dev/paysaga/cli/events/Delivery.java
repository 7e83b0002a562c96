package dev.paysaga.cli.events;

import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/** What became of an event that was to be published. */
enum Delivery {
    PUBLISHED("Published"),

    /** It was sent, and the broker did not answer in time. */
    UNKNOWN("Possibly published"),

    NOT_PUBLISHED("Not published");

    private final String label;

    Delivery(String label) {
        this.label = label;
    }

    /**
     * For example {@code Published: lines 1-3, 5. Not published: line 4.} If events share a line, they are counted instead.
     *
     * @param lines the line in which each event begins
     */
    static String describe(List<Delivery> deliveries, List<Integer> lines) {
        boolean byLine = lines.stream().distinct().count() == lines.size();
        var text = new StringJoiner(" ");
        for (Delivery wanted : values()) {
            var ranges = new ArrayList<String>();
            int count = 0;
            for (int first = 0, end; first < deliveries.size(); first = end) {
                for (end = first + 1; end < deliveries.size() && deliveries.get(end) == deliveries.get(first); ) {
                    end++;
                }
                if (deliveries.get(first) == wanted) {
                    int from = byLine ? lines.get(first) : first + 1;
                    int to = byLine ? lines.get(end - 1) : end;
                    ranges.add(from == to ? "" + from : from + "-" + to);
                    count += end - first;
                }
            }
            if (count > 0) {
                text.add(wanted.label + (byLine ? ": line" : ": event") + (count == 1 ? " " : "s ")
                        + String.join(", ", ranges) + ".");
            }
        }
        return text.toString();
    }
}
