package dev.paysaga.account.settlement.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.ledger.domain.AccountRole;
import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.account.settlement.domain.StatementLine.Status;
import dev.paysaga.statements.Line;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MatchingTest {

    private static final LocalDate DAY = LocalDate.of(2025, 3, 10);
    private static final Instant NOW = Instant.parse("2025-03-20T00:00:00Z");
    private static final Duration GRACE = Duration.ofDays(3);
    private static final Source BANK = source("main", Source.Type.BANK, null);
    private static final Source STRIPE = source("stripe", Source.Type.PROVIDER, new UUID(0, 1));
    private static final Source TERMINAL = source("terminal", Source.Type.PROVIDER, null);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Top-up DEP-100           | 2500 | MATCHED
            /REMI/dep-100/           | 2500 | MATCHED
            (DEP-100).               | 2500 | MATCHED
            Order #7 b               | 2500 | MATCHED
            /REMI/DEP-1 00/ISDT/     | 2500 | MATCHED
            wallet DE P-100          | 2500 | MATCHED
            DEP-1 001                | 2500 | SUSPENDED
            DEP-1 0 0                | 2500 | SUSPENDED
            DEP-1001                 | 2500 | SUSPENDED
            DEP-100-2                | 2500 | SUSPENDED
            XDEP-100                 | 2500 | SUSPENDED
            DEP-300 of another shop  | 2500 | SUSPENDED
            Thanks                   | 2500 | SUSPENDED
            """)
    void a_deposit_matches_by_its_amount_and_its_number_as_a_whole_word(String text, long amount, Status status) {
        MatchDecision decision = decide(
                BANK,
                List.of(line(BANK, Line.Kind.OTHER, amount, null, text)),
                deposit("DEP-100", "m"),
                deposit("DEP-200", "m"),
                deposit("#7 B", "m"),
                deposit("DEP-300", "other"));

        assertThat(decision.lines().getFirst().line().status()).isEqualTo(status);
        assertThat(postings(decision))
                .containsExactly("BANK>" + (status == Status.MATCHED ? "EXTERNAL " : "SUSPENSE ") + amount);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CHARGE           |  1000 | CHARGE              |  1000 | ''
            CHARGE           |  1001 | CHARGE              |  1000 | CLEARING>SUSPENSE 1
            CHARGE           |   999 | CHARGE              |  1000 | SUSPENSE>CLEARING 1
            CHARGE           |  1000 | REFUND_REVERSAL     |  1000 | CLEARING>SUSPENSE 1000
            REFUND           | -1000 | REFUND              | -1000 | ''
            REFUND           |  1000 | REFUND_REVERSAL     |  1000 | ''
            REFUND           |  1000 | REFUND              | -1000 | CLEARING>SUSPENSE 1000
            REFUND_FAILURE   |  1000 | REFUND_REVERSAL     |  1000 | ''
            DISPUTE          | -1000 | CHARGEBACK          | -1000 | ''
            DISPUTE_REVERSAL |  1000 | CHARGEBACK_REVERSAL |  1000 | ''
            FEE              |   -10 | CHARGE              |   -10 | FEES>CLEARING 10
            PAYOUT           | -1000 | CHARGE              |  1000 | TRANSIT>CLEARING 1000
            PAYOUT_REVERSAL  |  1000 | CHARGE              |  1000 | CLEARING>TRANSIT 1000
            RESERVE          | -1000 | CHARGE              |  1000 | ''
            OTHER            |  1000 | CHARGE              |  1000 | CLEARING>SUSPENSE 1000
            """)
    void a_providers_line_matches_the_transfer_of_its_kind_and_id(
            Line.Kind kind, long gross, Transfer.Kind transfer, long amount, String posted) {
        MatchDecision decision = decide(
                STRIPE,
                List.of(line(STRIPE, kind, gross, "id_1", "")),
                expected(transfer, STRIPE.account(), amount, "id_1", DAY));

        assertThat(String.join(",", postings(decision))).isEqualTo(posted);
        assertThat(decision.opened()).hasSize(posted.contains("SUSPENSE") ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # line  | gross | provider | transfer            | in USD | postings
            CHARGE  |   900 | 1        | CHARGE              |   1000 | CLEARING>CONVERSION 900,CONVERSION>CLEARING 1000
            CHARGE  |  -900 | 1        | CHARGE              |   1000 | SUSPENSE>CLEARING 900
            CHARGE  |   900 | 2        | CHARGE              |   1000 | CLEARING>SUSPENSE 900
            REFUND  |  -860 | 1        | REFUND              |  -1000 | CONVERSION>CLEARING 860,CLEARING>CONVERSION 1000
            REFUND  |     0 | 1        | REFUND              |     -1 | CLEARING>CONVERSION 1
            DISPUTE |     7 | 1        | CHARGEBACK_REVERSAL |      8 | CLEARING>CONVERSION 7,CONVERSION>CLEARING 8
            OTHER   |    -9 | 1        | CHARGEBACK          |    -11 | CONVERSION>CLEARING 9,CLEARING>CONVERSION 11
            """)
    void a_converted_line_matches_by_id_and_direction(
            Line.Kind kind, long gross, int provider, Transfer.Kind transfer, long amount, String posted) {
        StatementLine line = ofStripe("txn_1", kind, gross, "id_1");

        assertThat(String.join(",", postings(decide(STRIPE, List.of(line), inDollars(provider, transfer, amount)))))
                .isEqualTo(posted);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # payment  | in  | failure's id | second line     | statuses            | postings
            PROCESSING | EUR |              |                 | OPEN                | ''
            OPEN       | EUR |              |                 | SUSPENDED           | CLEARING>SUSPENSE 1000
            CLOSED     | EUR |              |                 | SUSPENDED           | CLEARING>SUSPENSE 1000
            CLOSED     | EUR | txn_2        |                 | OPEN                | ''
            CLOSED     | EUR | txn_2        | OTHER -1000 pyr | MATCHED MATCHED     | ''
            PROCESSING | EUR |              | OTHER -1000 py  | MATCHED MATCHED     | ''
            PROCESSING | EUR |              | OTHER -1000 pyr | OPEN SUSPENDED      | SUSPENSE>CLEARING 1000
            PROCESSING | EUR |              | REFUND -1000 py | OPEN SUSPENDED      | SUSPENSE>CLEARING 1000
            CLOSED     | EUR | txn_2        | OTHER -999 py   | SUSPENDED SUSPENDED | CLEARING>SUSPENSE 1000,SUSPENSE>CLEARING 999
            CLOSED     | USD | txn_2        | OTHER -999 pyr  | MATCHED MATCHED     | CLEARING>CONVERSION 1000,CONVERSION>CLEARING 999
            """)
    void a_debits_line_waits_beyond_the_grace_period_for_its_capture_or_its_failure(
            Snapshot.Status status,
            String currency,
            @Nullable String failure,
            @Nullable String second,
            String statuses,
            String posted) {
        var references = new Snapshot.References("cs", "pi", "py", "txn_1", failure);
        var payments = new PaymentFacts(List.of(Snapshot.unpaid(status, currency, 1000, references)));
        var lines = new ArrayList<>(List.of(ofStripe("txn_1", Line.Kind.CHARGE, 1000, "py")));
        if (second != null) {
            String[] part = second.split(" ");
            lines.add(
                    payments.complete(ofStripe("txn_2", Line.Kind.valueOf(part[0]), Long.parseLong(part[1]), part[2])));
        }

        MatchDecision decision = Matching.decide(
                STRIPE, lines, new Matching.Candidates(List.of(), lines, payments, List.of(STRIPE)), NOW, GRACE);

        assertThat(decision.lines())
                .extracting(change -> change.line().status().name())
                .containsExactly(statuses.split(" "));
        assertThat(String.join(",", postings(decision))).isEqualTo(posted);
    }

    @Test
    void money_that_is_taken_back_after_a_capture_does_not_offset_its_charge() {
        var lines = List.of(
                ofStripe("txn_2", Line.Kind.OTHER, -1000, "py"), ofStripe("txn_1", Line.Kind.CHARGE, 1000, "py"));

        assertThat(postings(decide(STRIPE, lines, expected(Transfer.Kind.CHARGE, STRIPE.account(), 1000, "py", DAY))))
                .containsExactly("SUSPENSE>CLEARING 1000");
    }

    @Test
    void transfers_in_a_currency_without_a_source_can_cancel_out() {
        var transfers =
                List.of(inDollars(1, Transfer.Kind.CHARGE, 1000), inDollars(1, Transfer.Kind.ADJUSTMENT, -1000));

        ManualMatch.Outcome outcome = new ManualMatch(
                        List.of(), transfers.stream().map(ExpectedTransfer::id).toList(), "never settled", null)
                .decide(List.of(), transfers, List.of(BANK, STRIPE), NOW);

        assertThat(outcome.result().currency()).isEqualTo("USD");
        assertThat(outcome.decision().expected()).hasSize(2);
        assertThat(outcome.decision().transfers()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "Stripe Payments, 7, TRANSIT",
        "Stripe Payments, 8, SUSPENSE",
        "Stripe Payments, -8, SUSPENSE",
        "From Stri pe, 0, TRANSIT",
        "Rent, 0, SUSPENSE"
    })
    void a_payout_matches_by_amount_and_text_within_seven_days(String text, int daysBefore, String account) {
        assertThat(postings(decide(BANK, List.of(line(BANK, Line.Kind.OTHER, 900, null, text)), payout(daysBefore))))
                .containsExactly("BANK>" + account + " 900");
    }

    @Test
    void the_oldest_payout_that_is_not_reversed_matches_first() {
        ExpectedTransfer oldest = payout(2);

        MatchDecision decision = decide(
                BANK,
                List.of(line(BANK, Line.Kind.OTHER, 900, null, "STRIPE")),
                payout(1),
                oldest,
                payout(3).with(new UUID(0, 2), new UUID(0, 3)));

        assertThat(decision.expected())
                .extracting(change -> change.transfer().id())
                .containsExactly(oldest.id());
    }

    @Test
    void a_transfer_is_matched_once_also_by_a_provider_without_an_adapter() {
        var twice = List.of(
                line(TERMINAL, Line.Kind.CHARGE, 2500, "D-1", ""), line(TERMINAL, Line.Kind.CHARGE, 2500, "D-1", ""));

        assertThat(postings(decide(TERMINAL, twice, deposit("D-1", "m"))))
                .containsExactly("CLEARING>EXTERNAL 2500", "CLEARING>SUSPENSE 2500");
    }

    @Test
    void a_late_match_returns_the_line_from_suspense_and_suspends_only_its_excess() {
        StatementLine line = line(STRIPE, Line.Kind.CHARGE, 1001, "ch_1", "");
        MatchDecision first = decide(STRIPE, List.of(line));

        MatchDecision late = decide(
                STRIPE,
                List.of(first.lines().getFirst().line()),
                expected(Transfer.Kind.CHARGE, STRIPE.account(), 1000, "ch_1", DAY));

        assertThat(postings(late)).containsExactly("SUSPENSE>CLEARING 1001", "CLEARING>SUSPENSE 1");
        assertThat(late.settled())
                .containsExactly(first.opened().getFirst().id())
                .doesNotContain(late.opened().getFirst().id());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # lines; each deposit is 2500   | within the grace period               | after it
            2375 DEP-1                      | ''                                    | BANK>EXTERNAL 2500,SUSPENSE>BANK 125
            2501 DEP-1                      | ''                                    | BANK>EXTERNAL 2500,BANK>SUSPENSE 1
            5000 DEP-1 DEP-2                | BANK>EXTERNAL 5000                    | BANK>EXTERNAL 5000
            2500 DEP-1 DEP-2                | ''                                    | BANK>EXTERNAL 5000,SUSPENSE>BANK 2500
            1000 DEP-1;1500 DEP-1           | BANK>EXTERNAL 1000,BANK>EXTERNAL 1500 | BANK>EXTERNAL 1000,BANK>EXTERNAL 1500
            1000 DEP-1;1400 DEP-1           | ''                                    | BANK>EXTERNAL 1000,BANK>EXTERNAL 1500,SUSPENSE>BANK 100
            -2375 DEP-1                     | ''                                    | SUSPENSE>BANK 2375
            """)
    void lines_match_what_they_name_and_only_the_difference_goes_to_suspense(String texts, String early, String late) {
        List<StatementLine> lines = Stream.of(texts.split(";", -1))
                .map(text -> line(BANK, Line.Kind.OTHER, Long.parseLong(text.split(" ", 2)[0]), null, text))
                .toList();
        Matching.Candidates deposits = candidates(deposit("DEP-1", "m"), deposit("DEP-2", "m"));

        assertThat(Stream.of(NOW.minusSeconds(1), NOW))
                .map(now -> String.join(",", postings(Matching.decide(BANK, lines, deposits, now, GRACE))))
                .containsExactly(early, late);
    }

    @Test
    void a_matched_line_does_not_take_another_merchants_deposit_with_the_same_number() {
        UUID match = new UUID(0, 7);
        StatementLine shortOne =
                line(BANK, Line.Kind.OTHER, 2450, null, "DEP-1").with(Status.SUSPENDED, match, -50);

        assertThat(decide(BANK, List.of(shortOne), deposit("DEP-1", "m").with(match, null), deposit("DEP-1", "m"))
                        .transfers())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1001, 10.01.2026, false", "1001, dep 10 01, true", "1.001, Order 1.001, true"})
    void a_number_is_not_found_within_a_date(String number, String text, boolean found) {
        assertThat(new AssignedLine(UUID.randomUUID(), text).names(number)).isEqualTo(found);
    }

    @Test
    void a_line_waits_for_the_grace_period() {
        StatementLine line = line(BANK, Line.Kind.OTHER, 900, null, "Thanks");

        MatchDecision decision = Matching.decide(BANK, List.of(line), candidates(), NOW.minusSeconds(1), GRACE);

        assertThat(decision.transfers()).isEmpty();
        assertThat(decision.lines().getFirst().dueAt()).isEqualTo(NOW);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            OTHER | -400  | Office rent, March | EXTERNAL>BANK 400
            OTHER | -400  | SALARY 2025 03     | EXTERNAL>BANK 400
            OTHER | -400  | Current account    | SUSPENSE>BANK 400
            OTHER | 400   | Rent               | BANK>SUSPENSE 400
            OTHER | -2600 | Return DEP-1 Rent  | SUSPENSE>BANK 2600
            OTHER | -400  | Stripe rent        | SUSPENSE>BANK 400
            OTHER | -700  | Rent OUT 7         | SUSPENSE>BANK 700
            OTHER | -705  | Rent OUT-7         | EXTERNAL>BANK 700,SUSPENSE>BANK 5
            FEE   | -5    | For OUT-7          | FEES>BANK 5
            FEE   | 5     | Refund             | BANK>FEES 5
            FEE   | -700  | OUT-7              | EXTERNAL>BANK 700
            FEE   | 2500  | DEP-2              | BANK>EXTERNAL 2500
            """)
    void a_rule_posts_only_what_cannot_be_a_payers_or_providers_money(
            Line.Kind kind, long gross, String text, String posted) {
        MatchDecision decision = decide(
                BANK.withUnrelatedTexts(List.of("Rent", "salary 2025")),
                List.of(line(BANK, kind, gross, null, text)),
                deposit("DEP-1", "m").with(new UUID(0, 9), null),
                deposit("DEP-2", "m"),
                withdrawal());

        assertThat(postings(decision)).containsExactly(posted.split(","));
    }

    @ParameterizedTest
    @CsvSource({"FEE, BANK>FEES 700", "OTHER, BANK>EXTERNAL 700"})
    void a_later_transfer_takes_a_line_back_from_its_rule(Line.Kind kind, String undone) {
        Source bank = BANK.withUnrelatedTexts(List.of("Rent"));
        List<StatementLine> posted = List.of(decide(bank, List.of(line(BANK, kind, -700, null, "Rent OUT-7")))
                .lines()
                .getFirst()
                .line());
        ExpectedTransfer withdrawal = withdrawal();
        var byHand = new ManualMatch(List.of(posted.getFirst().id()), List.of(withdrawal.id()), "same", null);

        assertThat(decide(bank, posted).transfers()).isEmpty();
        assertThat(List.of(
                        decide(bank, posted, withdrawal),
                        byHand.decide(posted, List.of(withdrawal), List.of(bank), NOW)
                                .decision()))
                .allSatisfy(late -> {
                    assertThat(postings(late)).containsExactlyInAnyOrder(undone, "EXTERNAL>BANK 700");
                    assertThat(late.expected()).hasSize(1);
                });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            OTHER  | financing_paydown | -300 | flx_1 | EXTERNAL>CLEARING 300
            OTHER  | financing_payout  |  900 | flx_2 | CLEARING>EXTERNAL 900
            OTHER  | financing         | -300 | flx_3 | SUSPENSE>CLEARING 300
            OTHER  |                   | -300 | flx_4 | SUSPENSE>CLEARING 300
            OTHER  | financing_paydown | -300 | ch_1  | SUSPENSE>CLEARING 300
            CHARGE | financing_payout  |  900 | ch_2  | CLEARING>SUSPENSE 900
            """)
    void a_providers_rule_posts_the_lines_of_its_category_unless_they_belong_to_a_payment(
            Line.Kind kind, @Nullable String category, long gross, String reference, String posted) {
        MatchDecision decision = decide(
                STRIPE.withUnrelatedTexts(List.of("Financing paydown", "financing_payout")),
                List.of(ofStripe("txn_1", kind, category, gross, reference)),
                expected(Transfer.Kind.CHARGE, STRIPE.account(), 1000, "ch_1", DAY)
                        .with(new UUID(0, 9), null));

        assertThat(postings(decision)).containsExactly(posted);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CHARGE  | CHARGE     |  1000 | EXTERNAL>CLEARING 1000
            REFUND  | REFUND     |  -300 | CLEARING>EXTERNAL 300
            DISPUTE | CHARGEBACK | -1000 | CLEARING>EXTERNAL 1000
            """)
    void a_line_without_an_amount_moves_its_transfer_out_of_the_providers_balance_whichever_comes_first(
            Line.Kind kind, Transfer.Kind transferKind, long amount, String posted) {
        List<StatementLine> line = List.of(ofStripe("txn_1", kind, 0, "id_1"));
        ExpectedTransfer transfer = expected(transferKind, STRIPE.account(), amount, "id_1", DAY);
        MatchDecision alone = decide(STRIPE, line);
        List<StatementLine> closed = List.of(alone.lines().getFirst().line());

        assertThat(alone.bypassed()).isEmpty();
        assertThat(List.of(decide(STRIPE, line, transfer), decide(STRIPE, closed, transfer)))
                .allSatisfy(decision -> {
                    assertThat(postings(decision)).containsExactly(posted);
                    assertThat(decision.bypassed()).hasSize(kind == Line.Kind.CHARGE ? 1 : 0);
                    assertThat(decision.opened()).isEmpty();
                    assertThat(decide(
                                            STRIPE,
                                            closed,
                                            decision.expected().getFirst().transfer())
                                    .transfers())
                            .isEmpty();
                });
    }

    private static ExpectedTransfer withdrawal() {
        return new ExpectedTransfer(
                UUID.randomUUID(),
                Transfer.Kind.WITHDRAWAL,
                "~/EXTERNAL-EUR",
                null,
                "m",
                "EUR",
                -700,
                "OUT-7",
                DAY,
                NOW,
                null,
                null);
    }

    private static MatchDecision decide(Source source, List<StatementLine> lines, ExpectedTransfer... transfers) {
        return Matching.decide(source, lines, candidates(transfers), NOW, GRACE);
    }

    private static Matching.Candidates candidates(ExpectedTransfer... transfers) {
        return new Matching.Candidates(
                List.of(transfers), List.of(), new PaymentFacts(List.of()), List.of(BANK, STRIPE, TERMINAL));
    }

    private static List<String> postings(MatchDecision decision) {
        return decision.transfers().stream()
                .map(each -> (each.debitAccount() + " >" + each.creditAccount() + " ").replaceAll("~/|-\\S* ", "") + " "
                        + each.amount())
                .toList();
    }

    private static Source source(String name, Source.Type type, @Nullable UUID providerAccount) {
        boolean pays = providerAccount != null;
        return new Source(
                name,
                type,
                "EUR",
                List.of(),
                DAY,
                ZoneOffset.UTC,
                0,
                null,
                null,
                providerAccount,
                pays ? "STRIPE" : null,
                pays ? "main" : null,
                pays ? null : "m",
                List.of(),
                false);
    }

    private static StatementLine line(
            Source source, Line.Kind kind, long gross, @Nullable String reference, String text) {
        return new StatementLine(
                UUID.randomUUID(),
                source.name(),
                DAY,
                gross,
                0,
                kind,
                null,
                null,
                reference,
                text,
                "",
                Status.OPEN,
                null,
                0,
                NOW.minus(GRACE));
    }

    private static StatementLine ofStripe(String id, Line.Kind kind, long gross, String reference) {
        return ofStripe(id, kind, null, gross, reference);
    }

    private static StatementLine ofStripe(
            String id, Line.Kind kind, @Nullable String category, long gross, String reference) {
        return new StatementLine(
                UUID.randomUUID(),
                "stripe",
                DAY,
                gross,
                0,
                kind,
                category,
                id,
                reference,
                "",
                "",
                Status.OPEN,
                null,
                0,
                NOW.minus(GRACE));
    }

    private static ExpectedTransfer deposit(String number, String merchant) {
        return new ExpectedTransfer(
                UUID.randomUUID(),
                Transfer.Kind.DEPOSIT,
                "~/EXTERNAL-EUR",
                null,
                merchant,
                "EUR",
                2500,
                number,
                DAY,
                NOW,
                null,
                null);
    }

    private static ExpectedTransfer inDollars(int provider, Transfer.Kind kind, long amount) {
        return new ExpectedTransfer(
                UUID.randomUUID(),
                kind,
                Account.clearing(new UUID(0, provider), "USD"),
                "stripe",
                null,
                "USD",
                amount,
                kind.isDispute() ? "txn_1" : "id_1",
                DAY,
                NOW,
                null,
                null);
    }

    private static ExpectedTransfer payout(int daysBefore) {
        return expected(
                Transfer.Kind.SETTLEMENT, STRIPE.key(AccountRole.TRANSIT), 900, "po", DAY.minusDays(daysBefore));
    }

    private static ExpectedTransfer expected(
            Transfer.Kind kind, String account, long amount, String reference, LocalDate date) {
        return new ExpectedTransfer(
                UUID.randomUUID(), kind, account, "stripe", null, "EUR", amount, reference, date, NOW, null, null);
    }
}
