package dev.paysaga.account.settlement.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.account.settlement.domain.GeneratedBank.File;
import dev.paysaga.account.settlement.domain.GeneratedBank.Movement;
import dev.paysaga.statements.Statement.Format;
import dev.paysaga.statements.StatementFiles;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Imports generated months and compares with the truth. {@code -Dpaysaga.months=10000} runs more of them. */
class GeneratedBankTest {

    private int months = 30;
    private static final Source BANK = new Source(
            "main",
            Source.Type.BANK,
            "EUR",
            List.of("XX01"),
            GeneratedBank.START,
            ZoneOffset.UTC,
            0,
            null,
            null,
            null,
            null,
            null,
            null,
            List.of(),
            false);

    @Test
    void a_file_adds_exactly_its_new_lines_unless_it_leaves_a_gap_or_is_ambiguous() {
        eachMonth(month -> {
            for (int round = 0; round < month.bank.files.size() && !month.isComplete(); round++) {
                month.shuffled().stream().filter(file -> !month.hidesGap(file)).forEach(month::importAndCheck);
            }
            month.shuffled().stream().filter(file -> !month.hidesGap(file)).forEach(month::importAndCheck);
            month.importAndCheck(month.bank.wholeMonth());
            assertThat(month.stated()).isEqualTo(month.bank.balance(month.bank.movements.size()));
        });
    }

    @Test
    void a_zip_with_all_files_of_one_format_is_read_whatever_their_names() {
        eachMonth(month -> {
            List<File> zip = month.shuffled().stream()
                    .filter(file -> file.format() == month.bank.wholeMonth().format())
                    .toList();

            for (int time = 0; time < 2; time++) {
                assertThat(month.upload(zip)).isNull();
                month.assertHasFirst(month.bank.movements.size());
                assertThat(month.stated()).isEqualTo(month.bank.balance(month.bank.movements.size()));
            }
        });
    }

    /** No balance shows a gap that adds up to zero, so a later file can be accepted too early. */
    @Test
    void after_a_hidden_gap_no_line_is_doubled_and_a_file_of_the_whole_month_adds_the_rest() {
        eachMonth(month -> {
            for (int round = 0; round < 3; round++) {
                month.shuffled().stream()
                        .filter(file -> file.format() == month.bank.wholeMonth().format())
                        .forEach(file -> month.upload(List.of(file)));
            }

            assertThat(month.upload(List.of(month.bank.wholeMonth()))).isNull();
            month.assertHasFirst(month.bank.movements.size());
        });
    }

    @Test
    @Tag("services")
    void the_same_holds_for_more_months() {
        months = Integer.getInteger("paysaga.months", 300);

        a_file_adds_exactly_its_new_lines_unless_it_leaves_a_gap_or_is_ambiguous();
        a_zip_with_all_files_of_one_format_is_read_whatever_their_names();
        after_a_hidden_gap_no_line_is_doubled_and_a_file_of_the_whole_month_adds_the_rest();
    }

    /** The further seeds have rare orders of equal lines. */
    private void eachMonth(Consumer<Month> check) {
        for (int seed : IntStream.concat(IntStream.range(0, months), IntStream.of(2597, 5536, 5998))
                .toArray()) {
            var month = new Month(new Random(seed));
            try {
                check.accept(month);
            } catch (AssertionError e) {
                throw new AssertionError("Seed " + seed + ": " + e.getMessage() + "\n" + month, e);
            }
        }
    }

    /** A bank, and what the database would have of it. */
    private static final class Month {
        final GeneratedBank bank;
        final List<Integer> stored = new ArrayList<>();

        private final Random random;
        private final List<BankHistory.Entry> entries = new ArrayList<>();
        private final List<StatedBalance> balances = new ArrayList<>();
        private final List<String> uploads = new ArrayList<>();
        private String last = "";

        Month(Random random) {
            this.random = random;
            this.bank = new GeneratedBank(random);
        }

        List<File> shuffled() {
            var files = new ArrayList<>(bank.files);
            Collections.shuffle(files, random);
            return files;
        }

        boolean isComplete() {
            return stored.size() == bank.movements.size();
        }

        void assertHasFirst(int count) {
            assertThat(stored.stream().sorted().toList().toString())
                    .isEqualTo(IntStream.range(0, count).boxed().toList().toString());
        }

        boolean hidesGap(File file) {
            return file.from() > stored.size()
                    && IntStream.rangeClosed(file.from(), file.to())
                            .anyMatch(at -> bank.balance(at) == bank.balance(stored.size()));
        }

        void importAndCheck(File file) {
            int before = stored.size();
            Refusal refusal = upload(List.of(file));

            if (file.from() > before) {
                assertThat(refusal).as("the refusal of a gap").isNotNull();
            } else if (refusal != null) {
                assertThat(refusal.reason()).isEqualTo(Refusal.Reason.STATEMENT_AMBIGUOUS);
                assertThat(mayBeAmbiguous(file, before))
                        .as("whether it may be refused")
                        .isTrue();
            }
            assertHasFirst(refusal == null ? Math.max(before, file.to()) : before);
        }

        /** Only a part of an unfinished day can be, and only if that day has lines in another format, whose texts say nothing. */
        private boolean mayBeAmbiguous(File file, int count) {
            LocalDate day = bank.movements.get(file.from()).date();
            boolean part = file.page().follows() || file.format() == Format.CAMT_052;
            return part
                    && day.equals(bank.movements.get(count - 1).date())
                    && entries.stream()
                            .anyMatch(entry -> entry.date().equals(day)
                                    && !String.valueOf(entry.layout())
                                            .startsWith(file.format().name()));
        }

        long stated() {
            return balances.reversed().stream()
                    .max(Comparator.comparing(StatedBalance::date))
                    .orElseThrow()
                    .amount();
        }

        @Nullable
        Refusal upload(List<File> files) {
            var sums = new HashMap<LocalDate, Long>();
            entries.forEach(entry -> sums.merge(entry.date(), entry.amount(), Long::sum));
            var history = new BankHistory(BANK, sums, entries, balances);
            List<StatementFiles.File> read = files.stream()
                    .map(file -> new StatementFiles.File("", List.of(bank.statement(file))))
                    .toList();
            String names = files.stream()
                    .map(file -> file.format() + " " + (file.page().follows() ? "~" : "") + file.from() + ".."
                            + file.to() + (file.page().continues() ? "~" : ""))
                    .toList()
                    .toString();
            try {
                int before = stored.size();
                history.addAll(
                                SourceStatement.select(BANK, read, null, GeneratedBank.START.plusMonths(1))
                                        .statements(),
                                false)
                        .forEach(this::store);
                if (stored.size() > before) {
                    uploads.add(names + " added " + stored.subList(before, stored.size()));
                }
                last = names;
                return null;
            } catch (Refusal refusal) {
                last = names + ": " + refusal.getMessage();
                return refusal;
            }
        }

        private void store(BankHistory.Addition addition) {
            for (NewEntry entry : addition.entries()) {
                entries.add(new BankHistory.Entry(
                        SourceStatement.date(entry.line()),
                        entry.line().amount(),
                        NewEntry.textHash(entry.line()),
                        addition.statement().layout()));
                stored.add(Integer.valueOf(
                        Objects.requireNonNull(entry.line().details().counterpartyAccount())));
            }
            if (addition.balance() != null) {
                balances.add(addition.balance());
            }
        }

        @Override
        public String toString() {
            return bank.movements.stream().map(Month::describe).toList() + "\n" + String.join("\n", uploads)
                    + "\nLast: " + last;
        }

        private static String describe(Movement movement) {
            return movement.number() + "@" + movement.date().getDayOfMonth() + " " + movement.amount();
        }
    }
}
