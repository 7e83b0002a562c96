package dev.paysaga.chaos.bench;

import java.util.List;

/** The median of several measurements, with the lowest and the highest. */
record Spread(double median, double lowest, double highest) {

    /** @throws IllegalArgumentException if there is no value */
    static Spread of(List<Double> values) {
        if (values.isEmpty()) {
            throw new IllegalArgumentException("no measurement");
        }
        List<Double> sorted = values.stream().sorted().toList();
        int middle = sorted.size() / 2;
        double median = sorted.size() % 2 == 1 ? sorted.get(middle) : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
        return new Spread(median, sorted.getFirst(), sorted.getLast());
    }

    /** @param format of each value, such as {@code %.2f} */
    String text(String format) {
        return (format + "  (" + format + " to " + format + ")").formatted(median, lowest, highest);
    }
}
