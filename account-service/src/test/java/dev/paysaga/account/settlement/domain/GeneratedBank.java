package dev.paysaga.account.settlement.domain;

import dev.paysaga.statements.Details;
import dev.paysaga.statements.Line;
import dev.paysaga.statements.Statement;
import dev.paysaga.statements.Statement.Format;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** A month of true movements, and the files in which a bank reports them. Few amounts occur, so lines are often equal or cancel out. */
public final class GeneratedBank {

    public static final LocalDate START = LocalDate.of(2025, 3, 1);

    private static final long[] AMOUNTS = {2500, 2500, 2500, -2500, -2500, 1000, -1000, 5000, -290, 73_419};
    private static final List<Format> FORMATS =
            List.of(Format.CAMT_052, Format.CAMT_053, Format.MT940, Format.MAPPED_CSV);

    public record Movement(int number, LocalDate date, long amount) {}

    /** It reports the movements {@code from} up to, but not including, {@code to}. */
    public record File(Format format, int from, int to, Statement.Page page) {}

    public final List<Movement> movements = new ArrayList<>();
    public final List<File> files = new ArrayList<>();

    /** The first movement of each day, and then their number. */
    private final List<Integer> days = new ArrayList<>();

    private final Random random;

    GeneratedBank(Random random) {
        this(
                random,
                LongStream.generate(() -> AMOUNTS[random.nextInt(AMOUNTS.length)])
                        .iterator());
    }

    /** Takes amounts until they or the month end. */
    public GeneratedBank(Random random, Iterator<Long> amounts) {
        this.random = random;
        for (LocalDate day = START;
                day.getMonth() == START.getMonth() && amounts.hasNext();
                day = day.plusDays(1 + random.nextInt(12))) {
            days.add(movements.size());
            for (int count = 1 + random.nextInt(9); count > 0 && amounts.hasNext(); count--) {
                movements.add(new Movement(movements.size(), day, amounts.next()));
            }
        }
        days.add(movements.size());
        int first = random.nextBoolean() ? 0 : random.nextInt(FORMATS.size());
        report(FORMATS.get(first));
        if (random.nextBoolean()) {
            report(FORMATS.get((first + 1 + random.nextInt(FORMATS.size() - 1)) % FORMATS.size()));
        }
    }

    /** The balance before this movement. */
    public long balance(int number) {
        return movements.subList(0, number).stream().mapToLong(Movement::amount).sum();
    }

    public File wholeMonth() {
        return new File(files.getFirst().format(), 0, movements.size(), Statement.Page.ONLY);
    }

    /** Each format has its own texts. The counterparty's account, which no comparison reads, gives the truth away. */
    Statement statement(File file) {
        List<Line> lines = movements.subList(file.from(), file.to()).stream()
                .map(movement -> new Line(
                        movement.date(),
                        movement.amount(),
                        0,
                        null,
                        Line.Kind.OTHER,
                        null,
                        new Details(
                                null, file.format() + " " + movement.number(), null, String.valueOf(movement.number())),
                        List.of()))
                .toList();
        boolean csv = file.format() == Format.MAPPED_CSV;
        return new Statement(
                file.format(),
                csv ? null : "XX01",
                "EUR",
                balance(file.from()),
                balance(file.to()),
                movements.get(file.to() - 1).date(),
                List.of(),
                lines,
                file.page());
    }

    private void report(Format format) {
        int habit = random.nextInt(3);
        for (int day = 0; day + 1 < days.size(); day++) {
            int from = days.get(day);
            int to = days.get(day + 1);
            if (format == Format.CAMT_052) {
                reportHours(habit, from, to);
            } else if (habit == 0 && format != Format.MAPPED_CSV) {
                reportPages(format, from, to);
            } else {
                int overlapping = habit == 1 ? days.get(Math.max(0, day - random.nextInt(3))) : from;
                files.add(new File(format, overlapping, to, Statement.Page.ONLY));
            }
        }
    }

    /** Cumulative, consecutive or overlapping. Some banks mark the balances as intermediate, and some do not. */
    private void reportHours(int habit, int from, int to) {
        List<Integer> cuts = cuts(from, to);
        boolean marked = random.nextBoolean();
        for (int i = 1; i < cuts.size(); i++) {
            int begin = habit == 0 ? from : cuts.get(Math.max(0, i - habit));
            files.add(new File(
                    Format.CAMT_052,
                    begin,
                    cuts.get(i),
                    new Statement.Page(marked && begin > from, marked && cuts.get(i) < to)));
        }
    }

    private void reportPages(Format format, int from, int to) {
        List<Integer> cuts = cuts(from, to);
        for (int i = 1; i < cuts.size(); i++) {
            files.add(new File(format, cuts.get(i - 1), cuts.get(i), new Statement.Page(i > 1, cuts.get(i) < to)));
        }
    }

    private List<Integer> cuts(int from, int to) {
        return IntStream.rangeClosed(from, to)
                .filter(cut -> cut == from || cut == to || random.nextBoolean())
                .boxed()
                .toList();
    }
}
