package dev.paysaga.chaos.page;

import dev.paysaga.chaos.faults.RunLog.Outage;
import dev.paysaga.chaos.page.OrderTime.Series;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Up to five minutes of a run, in the coordinates of an SVG image: orders as dots on a logarithmic scale, below rows of labeled faults.
 *
 * @param rows how many the labels need
 * @param dots an SVG path for each series
 */
public record Plot(int rows, List<Band> bands, Map<Series, String> dots, List<Tick> times) {

    public static final int WIDTH = 1_000;
    public static final int HEIGHT = 280;
    public static final int ROW = 24;

    private static final double SHORTEST_MILLIS = 10;
    private static final double LONGEST_MILLIS = 600_000;

    public static final List<Tick> DURATIONS = List.of(
            new Tick(y(10), "10 ms"),
            new Tick(y(100), "100 ms"),
            new Tick(y(1_000), "1 s"),
            new Tick(y(10_000), "10 s"),
            new Tick(y(60_000), "1 min"),
            new Tick(y(600_000), "10 min"));

    private static final long LONGEST_PLOT_MILLIS = 300_000;
    private static final long TICK_MILLIS = 30_000;
    private static final double LETTER = 6.8;

    /** Of all plots together. Beyond it, neighbors are merged, which loses no outlier. */
    private static final int MOST_DOTS = 45_000;

    public record Tick(int at, String text) {}

    /** The fault lasts from {@code from} to {@code to}, and its recovery until {@code until}. */
    public record Band(int from, int to, int until, int labelAt, int y, String label) {}

    private record Window(Instant start, long from, long length) {
        long x(Instant at) {
            return Math.floorDiv((Duration.between(start, at).toMillis() - from) * WIDTH, length);
        }

        int clamped(Instant at) {
            return Math.clamp(x(at), 0, WIDTH);
        }
    }

    private record Dot(Series series, long x, int y) {}

    static List<Plot> of(List<OrderTime> orders, List<Outage> outages) {
        List<Instant> moments = Stream.concat(
                        orders.stream().map(OrderTime::requested),
                        outages.stream()
                                .flatMap(outage ->
                                        Stream.of(outage.from(), outage.to().plus(outage.recovery()))))
                .sorted()
                .toList();
        if (moments.isEmpty()) {
            return List.of();
        }
        long total = Duration.between(moments.getFirst(), moments.getLast()).toMillis() + 1_000;
        long count = Math.ceilDiv(total, LONGEST_PLOT_MILLIS);
        long length = Math.ceilDiv(total, count);
        return LongStream.range(0, count)
                .mapToObj(index -> {
                    var window = new Window(moments.getFirst(), index * length, length);
                    var rowEnds = new ArrayList<Integer>();
                    List<Band> bands = bands(window, outages, rowEnds);
                    return new Plot(
                            rowEnds.size(),
                            bands,
                            dots(window, orders, Math.max(100, MOST_DOTS / count)),
                            ticks(window));
                })
                .toList();
    }

    /** Each takes the lowest row that has room. */
    private static List<Band> bands(Window window, List<Outage> outages, List<Integer> rowEnds) {
        var bands = new ArrayList<Band>();
        for (Outage outage : outages) {
            Instant recovered = outage.to().plus(outage.recovery());
            if (window.x(outage.from()) >= WIDTH || window.x(recovered) < 0) {
                continue;
            }
            String label = outage.label()
                    + (outage.recovered()
                            ? " · " + RunPage.seconds(outage.recovery()) + " to recover"
                            : " · NO RECOVERY");
            int from = window.clamped(outage.from());
            int width = (int) (label.length() * LETTER);
            int labelAt = Math.min(from, WIDTH - width);
            int row = 0;
            while (row < rowEnds.size() && rowEnds.get(row) > labelAt) {
                row++;
            }
            if (row == rowEnds.size()) {
                rowEnds.add(0);
            }
            int to = Math.max(from + 3, window.clamped(outage.to()));
            int until = Math.max(to, window.clamped(recovered));
            rowEnds.set(row, Math.max(until, labelAt + width) + ROW / 2);
            bands.add(new Band(from, to, until, labelAt, -row * ROW - ROW / 2, label));
        }
        return bands;
    }

    private static Map<Series, String> dots(Window window, List<OrderTime> orders, long most) {
        List<Dot> dots = orders.stream()
                .map(order -> new Dot(
                        order.series(),
                        window.x(order.requested()),
                        order.taken() instanceof Duration taken ? y(taken.toMillis()) : 0))
                .filter(dot -> dot.x() >= 0 && dot.x() < WIDTH)
                .distinct()
                .toList();
        for (int grid = 2; dots.size() > most; grid++) {
            dots = oneInEachSquare(dots, grid);
        }
        return dots.stream()
                .collect(Collectors.groupingBy(
                        Dot::series,
                        TreeMap::new,
                        Collectors.mapping(dot -> "M" + dot.x() + " " + dot.y() + "h0", Collectors.joining())));
    }

    private static List<Dot> oneInEachSquare(List<Dot> dots, int side) {
        var taken = new HashSet<Dot>();
        return dots.stream()
                .filter(dot -> taken.add(new Dot(dot.series(), dot.x() / side, dot.y() / side)))
                .toList();
    }

    private static List<Tick> ticks(Window window) {
        return LongStream.iterate(
                        Math.ceilDiv(window.from(), TICK_MILLIS) * TICK_MILLIS,
                        at -> at < window.from() + window.length(),
                        at -> at + TICK_MILLIS)
                .mapToObj(at -> new Tick(
                        window.clamped(window.start().plusMillis(at)),
                        String.format(Locale.ROOT, "%d:%02d", at / 60_000, at / 1_000 % 60)))
                .toList();
    }

    private static int y(long millis) {
        double shown = Math.clamp((double) millis, SHORTEST_MILLIS, LONGEST_MILLIS);
        return (int) Math.round(HEIGHT * Math.log(LONGEST_MILLIS / shown) / Math.log(LONGEST_MILLIS / SHORTEST_MILLIS));
    }
}
