package dev.paysaga.account.settlement;

import static dev.paysaga.account.FinanceTestBase.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.account.reports.ReportsIT;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The journal by booking date and the dated proof of cash. The statements are from March 2025, and are imported today. */
class MonthEndIT extends SettlementTestBase {

    private static final String JOURNAL = "/v1/ledger/journal/by-booking-date";
    private static final String TRIAL_BALANCE = "/v1/ledger/trial-balance";
    private static final LocalDate TODAY = LocalDate.now(ZoneOffset.UTC);

    @Test
    void a_month_stays_the_same_when_its_lines_go_to_suspense_and_are_decided() throws Exception {
        createSources(90_000);
        imported(provider, "?closing=0&date=2025-03-31", REPORT);
        imported(bank, "", mt940(90_000, 31, 48_750, "04 -40000 Rent <b>", "31 -1250 Thanks"));
        String atImport = journal("2025-03-01", "2025-04-01");
        assertThat(values(proof(31), "dateFinal", "unmatchedLines")).isEqualTo("false 2");

        matching.run();
        String journal = journal("2025-03-01", "2025-04-01");
        JsonNode proof = proof(31);
        List<JsonNode> suspended = lines(bank, "SUSPENDED");
        decide(suspended.get(0), "{'action': 'PAY_OUT'}").expectStatus().isOk();
        assertThat(settled(proof(31))).containsExactly("-1250 false", "-40000 true");
        assertThat(List.of(proof, proof(31)))
                .map(each -> values(each, "undecidedLines"))
                .containsExactly("2", "1");
        decide(suspended.get(1), "{'action': 'PAY_OUT', 'account': '~/FEES-" + bank + "-" + currency + "'}")
                .expectStatus()
                .isOk();

        assertThat(journal("2025-03-01", "2025-04-01"))
                .isEqualTo(journal)
                .isEqualTo(atImport.replace("not final", "final"))
                .contains(", final\n", "2025-03-03 OPENING_BALANCE", "2025-03-04 LINE", "2025-03-31 LINE")
                .contains("assets:bank:" + bank + "  0.00 " + currency + " = 487.50 " + currency)
                .doesNotContain("Rent");
        assertThat(asOfItsDate(proof(31))).isEqualTo(asOfItsDate(proof));
        assertThat(values(proof(31), "undecidedLines")).isEqualTo("0");
        assertThat(values(proof, "dateFinal", "unmatchedLines")).isEqualTo("true 2");
        assertThat(figures(bank, 31)).isEqualTo("PROVEN 90000 -41250 0 48750");
        assertThat(row(proof.path("currencies"), "currency", currency).path("openItems"))
                .map(item -> values(item, "status", "amount", "text"))
                .containsExactly("OPEN -40000 Rent <b>", "OPEN -1250 Thanks");
        assertThat(balances("CLOSING", "2025-03-01", "2025-04-01"))
                .isEqualTo("{assets:bank=487.50, assets:unmatched=412.50, equity:external=-900.00}")
                .isEqualTo(balances("OPENING", "2025-04-01", ""));
        assertThat(balances("INTERIM", "2025-04-01", ""))
                .isEqualTo("{assets:bank=487.50, equity:external=-500.00, expenses:fees=12.50}");
        assertThat(text(get(OPS, "/v1/ledger/journal?to=2025-04-01"), 200)).contains("; By posting date");
        ReportsIT.requireHledger();
        for (String file : List.of(journal, journal("2025-04-01", ""), journal("", ""))) {
            assertThat(ReportsIT.check(file)).isEmpty();
        }
        assertThat(ReportsIT.check(journal.replace("400.00", "400.01"))).contains("balance assertion");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void matches_fees_reserves_and_payouts_count_on_the_dates_of_the_statements(boolean payoutWaitsInSuspense) {
        createSources(0);
        card("CHARGE", "ch_1", 9000, 4);
        card("CHARGE", "ch_2", 500, 10);
        card("CHARGE", "ch_debit", 700, 12);
        deposited("A-1", 300, 5);
        deposited("A-2", 400, 12);
        imported(bank, "", mt940(0, 20, 6700, "06 300 A-1", "09 400 A-2", "12 6000 STRIPE"));
        if (payoutWaitsInSuspense) {
            matching.run();
        }
        assertThat(values(proof(10), "dateFinal")).isEqualTo("false");
        imported(
                provider,
                "?closing=3070&date=2025-03-20",
                report(
                        "t1 04 9000 100 charge ch_1",
                        "t2 05 -1000 0 risk_reserved_funds ",
                        "t3 09 700 10 charge ch_debit",
                        "t4 10 -6000 0 payout po_1",
                        "t5 11 500 20 charge ch_2"));
        matching.run();

        assertThat(values(proof(10), "dateFinal", "unmatchedLines")).isEqualTo("true 2");
        assertThat(figures(bank, 10)).isEqualTo("PROVEN 300 400 0 700");
        assertThat(figures(provider, 10)).isEqualTo("PROVEN 3390 700 500 2590");
        assertThat(open(10)).containsExactlyInAnyOrder("OPEN 400", "OPEN 700", "OPEN 6000", "OPEN 500");
        assertThat(balances("CLOSING", "2025-03-01", "2025-03-11"))
                .isEqualTo("{assets:bank=7.00, assets:clearing=25.90, assets:reserves=10.00, assets:transit=60.00,"
                        + " assets:unmatched=-6.00, expenses:fees=1.10, liabilities:merchants=-98.00}")
                .isEqualTo(balances("OPENING", "2025-03-11", "2025-03-21"));
        assertThat(open(12)).isEmpty();
        assertThat(values(proof(21), "dateFinal")).isEqualTo("false");
        assertProvenOnEveryDay();
    }

    @Test
    void later_matches_and_settings_count_on_the_day_they_are_made() {
        createSources(0);
        post(OPS, "/v1/statement-sources/" + provider + "/changes", "{'paysTo': ''}")
                .expectStatus()
                .isOk();
        UUID typo = deposited("A-1", 300, 3);
        UUID charge = card("CHARGE", "ch_1", 900, 3);
        imported(bank, "", mt940(0, 20, 1200, "06 300 A 7", "07 400 A-2", "08 500 STRIPE"));
        imported(
                provider,
                "?closing=400&date=2025-03-20",
                report("t1 04 900 0 charge ch_other", "t2 06 -500 0 payout po_1"));
        matching.run();
        String journal = journal("2025-03-01", "2025-03-21");
        JsonNode proof = proof(20);

        match(lines(bank, "SUSPENDED").getFirst(), typo);
        match(lines(provider, "SUSPENDED").getFirst(), charge);
        deposit("shop", "A-2", 400).expectStatus().isCreated();
        post(OPS, "/v1/statement-sources/" + provider + "/changes", "{'paysTo': '" + bank + "'}")
                .expectStatus()
                .isOk();
        matching.run();

        assertThat(values(proofOfCurrency(), "openCount", "suspense")).isEqualTo("0 0");
        assertThat(journal("2025-03-01", "2025-03-21")).isEqualTo(journal);
        assertThat(asOfItsDate(proof(20))).isEqualTo(asOfItsDate(proof));
        assertThat(List.of(proof, proof(20)))
                .map(each -> values(each, "unmatchedLines", "undecidedLines"))
                .containsExactly("4 4", "4 0");
        assertThat(settled(proof(20))).hasSize(6).allMatch(item -> item.endsWith("true"));
        assertThat(open(20))
                .containsExactlyInAnyOrder(
                        "OVERDUE 300", "OVERDUE 900", "OPEN 900", "OPEN 300", "OPEN 400", "OPEN 500");
        assertThat(values(proofOfSource(provider, "2025-03-20"), "unprovenPayouts"))
                .isEqualTo("500");
        assertProvenOnEveryDay();
    }

    @Test
    void an_intraday_report_neither_closes_its_day_nor_moves_its_later_lines() {
        createSources(10_000);
        imported(provider, "?closing=0&date=2025-03-31", REPORT);
        imported(bank, "", intradayReport(10_000, 5000));
        matching.run();
        assertThat(values(proof(10), "dateFinal")).isEqualTo("false");

        imported(bank, "", mt940(10_000, 14, 17_000, "10 5000 a", "10 2000 b"));
        matching.run();

        assertThat(values(proof(10), "dateFinal")).isEqualTo("true");
        assertThat(figures(bank, 10)).endsWith(" 17000");
    }

    @Test
    void a_report_after_its_days_statement_adds_no_line() {
        createSources(10_000);
        imported(bank, "", mt940(10_000, 10, 15_000, "10 -2000 c", "10 5000 a", "10 2000 b"));

        imported(bank, "", intradayReport(15_000, 2000));

        assertThat(lines(bank, "")).hasSize(3);
    }

    /** A camt.052 with one credit on 10 March. */
    private String intradayReport(long opening, long credit) {
        String balance =
                "<Bal><Tp><CdOrPrtry><Cd>%s</Cd></CdOrPrtry></Tp><Amt Ccy='%s'>%d.00</Amt><CdtDbtInd>CRDT</CdtDbtInd>"
                        + "<Dt><Dt>2025-03-10</Dt></Dt></Bal>";
        return """
                <Document><BkToCstmrAcctRpt><Rpt><Acct><Id><IBAN>XX012345</IBAN></Id></Acct>%s%s
                <Ntry><Amt Ccy='%s'>%d.00</Amt><CdtDbtInd>CRDT</CdtDbtInd><Sts>BOOK</Sts><BookgDt><Dt>2025-03-10</Dt></BookgDt></Ntry>
                </Rpt></BkToCstmrAcctRpt></Document>
                """.formatted(
                        balance.formatted("OPBD", currency, opening / 100),
                        balance.formatted("ITBD", currency, (opening + credit) / 100),
                        currency,
                        credit / 100);
    }

    @Test
    void a_corrected_payout_text_leaves_the_month_as_it_was() {
        createSources(0);
        imported(bank, "", mt940(0, 20, 500, "08 500 Card sales"));
        matching.run();
        imported(provider, "?closing=-500&date=2025-03-20", report("t1 06 -500 0 payout po_1"));
        matching.run();
        String journal = journal("2025-03-01", "2025-03-21");

        post(OPS, "/v1/statement-sources/" + provider + "/changes", "{'payoutText': 'Card sales'}")
                .expectStatus()
                .isOk();
        matching.run();

        assertThat(lines(bank, "MATCHED")).hasSize(1);
        assertThat(journal("2025-03-01", "2025-03-21")).contains(", final").isEqualTo(journal);
    }

    @Test
    void a_failure_offsets_its_charge_on_its_own_date_unless_that_was_in_suspense() {
        createSources(0);
        imported(provider, "", report("t1 04 1000 0 charge py_1"));
        matching.run();
        imported(
                provider,
                "?closing=0&date=2025-03-20",
                report(
                        "t2 05 70 0 charge py_2",
                        "t3 08 -70 0 charge_failure py_2",
                        "t4 09 -1000 0 charge_failure py_1"));
        imported(bank, "", mt940(0, 20, 0));
        matching.run();

        assertThat(lines(provider, "MATCHED")).hasSize(4);
        assertThat(open(7)).containsExactly("OPEN 1000", "OPEN 70");
        assertThat(open(9)).containsExactly("OPEN 1000", "OPEN -1000");
        assertProvenOnEveryDay();
    }

    @Test
    void a_line_that_is_dated_into_an_earlier_statement_counts_after_it() {
        createSources(0);
        imported(bank, "", mt940(0, 10, 100, "10 100 First"));
        matching.run();
        String journal = journal("2025-03-01", "2025-03-11");

        imported(bank, "", mt940(100, 12, 130, "09 30 Interest"));
        matching.run();

        assertThat(journal("2025-03-01", "2025-03-11")).isEqualTo(journal);
        assertThat(figures(bank, 10)).isEqualTo("PROVEN 0 100 0 100");
        assertThat(figures(bank, 11)).isEqualTo("PROVEN 0 130 0 130");
        assertThat(journal("2025-03-11", "2025-03-12")).contains("2025-03-11 LINE", "booked:2025-03-09");
    }

    @Test
    void a_reversed_import_leaves_no_trace_in_its_month() {
        createSources(0);
        card("CHARGE", "ch_1", 10_000, 3);
        String before = journal("2025-03-01", "2025-04-01");
        String wrong = json(upload(provider, "", report("t1 03 10000 -300 charge ch_1", "t2 04 5 0 charge ch_2")))
                .path("importId")
                .asString();
        matching.run();
        assertThat(journal("2025-03-01", "2025-04-01")).isNotEqualTo(before);

        reverse(provider, wrong, "").expectStatus().isCreated();

        assertThat(journal("2025-03-01", "2025-04-01")).isEqualTo(before);
        assertThat(balances("INTERIM", "2025-04-01", ""))
                .isEqualTo("{assets:unmatched=100.00, liabilities:merchants=-100.00}");
    }

    /** The charge is from 4 March, 12:00 UTC. */
    @ParameterizedTest
    @CsvSource({"UTC, 04", "+13:00, 05", "GMT-13, 03", "NZ, 05", "Pacific/Pago_Pago, 04"})
    void a_sources_transfers_are_dated_in_its_zone(String zone, String day) {
        post(OPS, "/v1/statement-sources", """
                {'name': '%s', 'type': 'PROVIDER', 'currency': '%s', 'startDate': '2025-03-01', 'providerAccountId': '%s',
                 'zone': '%s'}""".formatted(provider, currency, providerAccount, zone))
                .expectStatus()
                .isCreated();
        open("shop", "MERCHANT", currency);
        UUID charge = card("CHARGE", "ch_1", 900, 4);

        assertThat(text(get(OPS, JOURNAL + "?from=2025-03-01&zone=Asia/Tokyo"), 200))
                .contains("2025-03-" + day + " CHARGE  ; id:" + charge);
    }

    @Test
    void a_period_by_booking_date_has_no_times() {
        assertThat(problem(get(OPS, JOURNAL + "?to=2025-03-01T12:00:00Z"))).isEqualTo("400 invalid-request");
    }

    private List<String> settled(JsonNode proof) {
        return row(proof.path("currencies"), "currency", currency)
                .path("openItems")
                .valueStream()
                .map(item -> values(item, "amount", "settledSince"))
                .toList();
    }

    /** A proof without what it says about later days. */
    private static JsonNode asOfItsDate(JsonNode proof) {
        JsonNode copy = proof.deepCopy();
        for (String member : List.of("cleared", "undecidedLines", "settledCount", "settledSince")) {
            copy.findParents(member).forEach(owner -> ((ObjectNode) owner).remove(member));
        }
        return copy;
    }

    private void assertProvenOnEveryDay() {
        for (LocalDate date :
                LocalDate.of(2025, 3, 3).datesUntil(LocalDate.of(2025, 3, 14)).toList()) {
            assertThat(proof(date).path("sources").findValuesAsString("status"))
                    .as("%s", date)
                    .containsExactly("PROVEN", "PROVEN");
            assertLinesAddUp(date);
        }
        assertThat(proof(TODAY.plusDays(1)).path("sources").findValuesAsString("status"))
                .containsExactly("PROVEN", "PROVEN");
    }

    /** The lines to which the console links each figure of the proof. */
    private void assertLinesAddUp(LocalDate date) {
        JsonNode proof = proof(date);
        JsonNode sums = row(proof.path("currencies"), "currency", currency);
        Map<String, Long> figures = new TreeMap<>(Map.of(
                "assets", sums.path("cash").asLong(),
                "liabilities:wallets,liabilities:merchants", -sums.path("owed").asLong(),
                "liabilities:suspense", -sums.path("suspense").asLong(),
                "equity:external,expenses", -sums.path("surplus").asLong()));
        for (String name : List.of(bank, provider)) {
            JsonNode source = row(proof.path("sources"), "source", name);
            String own = (name.equals(bank) ? "assets:bank:" : "assets:clearing:") + name;
            figures.put(own, source.path("stated").asLong());
            figures.put(
                    own + ",assets:unmatched:" + name + ",assets:reserves:" + name,
                    source.path("ledger").asLong());
            if (name.equals(provider)) {
                figures.put("assets:reserves:" + name, source.path("reserves").asLong());
                figures.put("assets:transit:" + name, source.path("inTransit").asLong());
                figures.put("expenses:fees:" + name, source.path("fees").asLong());
            }
            for (String type : List.of("LINE", "TRANSFER")) {
                long open = sums.path("openItems")
                        .valueStream()
                        .filter(item -> type.equals("LINE")
                                ? values(item, "type", "status", "source").equals("LINE OPEN " + name)
                                : item.path("account").equals(source.path("account")))
                        .mapToLong(item -> item.path("amount").asLong())
                        .sum();
                assertThat(open)
                        .as("%s of %s on %s", type, name, date)
                        .isEqualTo(source.path(type.equals("LINE") ? "linesNotPosted" : "transfersNotStated")
                                .asLong());
            }
        }
        figures.forEach((accounts, figure) -> {
            JsonNode lines = json(get(
                            OPS,
                            TRIAL_BALANCE + "/lines?currency=" + currency + "&date=" + date + "&account=" + accounts))
                    .path("lines");
            assertThat(lines.valueStream()
                                    .mapToLong(line -> line.path("amount").asLong())
                                    .sum()
                            + lines.get(0).path("balance").asLong())
                    .as("%s on %s", accounts, date)
                    .isEqualTo(figure);
        });
    }

    @Test
    void a_month_is_filed_as_csv_with_the_dates_of_its_statements() {
        createSources(90_000);
        imported(provider, "?closing=0&date=2025-03-31", REPORT);
        imported(bank, "", mt940(90_000, 31, 48_750, "04 -40000 Rent", "31 -1250 Thanks"));
        matching.run();
        decide(lines(bank, "SUSPENDED").getFirst(), "{'action': 'PAY_OUT'}")
                .expectStatus()
                .isOk();

        assertThat(file(TRIAL_BALANCE + "/accounts?format=csv&from=2025-03-04&date=2025-03-31"))
                .contains(
                        "2025-03-04,2025-03-31,assets:bank:BANK,CUR,900.00,0.00,412.50,487.50,FINAL",
                        "2025-03-04,2025-03-31,assets:unmatched:BANK,CUR,0.00,412.50,0.00,412.50,FINAL",
                        "2025-03-04,2025-03-31,equity:external,CUR,-900.00,0.00,0.00,-900.00,FINAL");
        assertThat(file(TRIAL_BALANCE + "/accounts?format=csv&date=2025-03-30"))
                .contains("2025-03-01,2025-03-30,assets:bank:BANK,CUR,0.00,900.00,400.00,500.00,FINAL");
        assertThat(file(TRIAL_BALANCE + "/lines?format=csv&date=2025-03-31&account=assets:bank&currency=" + currency))
                .map(line -> line.replaceFirst(",CUR.*", ""))
                .containsExactly(
                        "\uFEFFdate,kind,debit,credit,balance,currency,other account,transfer,order,reference,order number,work order,line",
                        "2025-03-01,OPENING,,,0.00",
                        "2025-03-03,OPENING_BALANCE,900.00,,900.00",
                        "2025-03-04,LINE,,400.00,500.00",
                        "2025-03-31,LINE,,12.50,487.50",
                        "2025-03-31,CLOSING,,,487.50");
        assertThat(file("/v1/ledger/proof-of-cash/export?date=2025-03-31"))
                .contains(
                        "2025-03-31,,,period,,FINAL,,",
                        "2025-03-31,CUR,BANK,ledger,900.00,,,",
                        "2025-03-31,CUR,BANK,lines not posted,-412.50,,,",
                        "2025-03-31,CUR,BANK,unexplained,0.00,PROVEN,,",
                        "2025-03-31,CUR,BANK,stated balance,487.50,,2025-03-31,")
                .anyMatch(line -> line.contains("open line,-400.00,SETTLED_SINCE,2025-03-04,"))
                .noneMatch(line -> line.contains("Rent"));
        for (String refused : List.of(
                "accounts?from=2025-04-01&date=2025-03-31",
                "accounts?date=31.03.2025",
                "lines?account=assets&currency=euro")) {
            get(OPS, TRIAL_BALANCE + "/" + refused).expectStatus().isBadRequest();
        }
    }

    /** Each day has transfers in its first and last microsecond. The period has two month ends and a change to summer time. */
    @Test
    void on_each_day_of_six_weeks_the_trial_balance_agrees_with_the_journal_and_the_tests_own_books() {
        var zone = ZoneId.of("Europe/Berlin");
        post(OPS, "/v1/statement-sources", """
                {'name': '%s', 'type': 'PROVIDER', 'currency': '%s', 'startDate': '2025-02-01', 'providerAccountId': '%s',
                 'zone': '%s'}""".formatted(provider, currency, providerAccount, zone))
                .expectStatus()
                .isCreated();
        open("shop", "MERCHANT", currency);
        var random = new Random(1);
        List<String> kinds = List.of("CHARGE", "REFUND", "REFUND_REVERSAL", "CHARGEBACK", "CHARGEBACK_REVERSAL");
        List<LocalDate> days =
                LocalDate.of(2025, 2, 22).datesUntil(LocalDate.of(2025, 4, 5)).toList();
        var gains = new TreeMap<Instant, Long>();
        for (LocalDate day : days) {
            Instant end = day.plusDays(1).atStartOfDay(zone).toInstant();
            for (Instant at : List.of(day.atStartOfDay(zone).toInstant(), end.minusNanos(1000))) {
                String kind = kinds.get(random.nextInt(kinds.size()));
                long gain = random.nextLong(1, 5000) * (kind.matches("REFUND|CHARGEBACK") ? -1 : 1);
                card(kind, "ref_" + gains.size(), gain, at);
                gains.put(at, gain);
            }
        }

        String account = "liabilities:merchants:" + merchant;
        for (LocalDate day : days) {
            LocalDate first = day.withDayOfMonth(1);
            Instant start = first.atStartOfDay(zone).toInstant();
            Instant end = day.plusDays(1).atStartOfDay(zone).toInstant();
            var month = gains.subMap(start, end).values();
            String query = "?format=csv&zone=" + zone;
            List<String[]> balance = rows(TRIAL_BALANCE + "/accounts" + query + "&date=" + day, 3);
            List<String[]> journal = rows(JOURNAL + query + "&from=" + first + "&to=" + day.plusDays(1), 5).stream()
                    .filter(cells -> kinds.contains(cells[1]))
                    .toList();

            assertThat(balance)
                    .as("%s", day)
                    .hasSizeGreaterThan(1)
                    .allSatisfy(cells -> assertThat(List.of(cents(cells[5]), cents(cells[6])))
                            .containsExactly(sum(journal, 2, cells[2]), sum(journal, 3, cells[2])))
                    .filteredOn(cells -> cells[2].equals(account))
                    .flatMap(cells -> Stream.of(cells)
                            .skip(4)
                            .limit(4)
                            .map(MonthEndIT::cents)
                            .toList())
                    .containsExactly(
                            -sum(gains.headMap(start).values().stream()),
                            -sum(month.stream().filter(gain -> gain < 0)),
                            sum(month.stream().filter(gain -> gain > 0)),
                            -sum(gains.headMap(end).values().stream()));
            assertThat(journal)
                    .filteredOn(cells -> cells[0].startsWith(day.toString()))
                    .hasSize(2);
        }
    }

    /** Those in the test's currency. */
    private List<String[]> rows(String path, int currencyColumn) {
        return text(get(OPS, path), 200)
                .lines()
                .map(line -> line.split(",", -1))
                .filter(cells -> cells[currencyColumn].equals(currency))
                .toList();
    }

    private static long sum(List<String[]> journal, int side, String account) {
        return sum(journal.stream().filter(cells -> cells[side].equals(account)).map(cells -> cents(cells[4])));
    }

    private static long sum(Stream<Long> amounts) {
        return amounts.reduce(0L, Long::sum);
    }

    private static long cents(String amount) {
        return new BigDecimal(amount).movePointRight(2).longValueExact();
    }

    private List<String> file(String path) {
        return text(get(OPS, path), 200)
                .replace(bank, "BANK")
                .replace("," + currency + ",", ",CUR,")
                .lines()
                .toList();
    }

    private void match(JsonNode line, UUID transfer) {
        post(
                        OPS,
                        "/v1/matches",
                        "{'lines': ['%s'], 'transfers': ['%s'], 'note': 'a typo'}"
                                .formatted(line.path("lineId").asString(), transfer))
                .expectStatus()
                .isCreated();
    }

    private String journal(String from, String to) {
        return text(get(OPS, JOURNAL + "?from=" + from + "&to=" + to), 200);
    }

    /** Debits less credits in the test's currency, by account without its source or merchant. */
    private String balances(String kind, String from, String to) {
        Map<String, BigDecimal> balances = new TreeMap<>();
        text(get(OPS, JOURNAL + "?format=csv&from=" + from + "&to=" + to), 200)
                .lines()
                .map(row -> row.split(",", -1))
                .filter(cells -> cells[1].equals(kind) && cells[5].equals(currency))
                .forEach(cells -> balances.merge(
                        (cells[2] + cells[3]).replaceAll("^(\\w+:\\w+):.*", "$1"),
                        new BigDecimal((cells[2].isEmpty() ? "-" : "") + cells[4]),
                        BigDecimal::add));
        balances.values().removeIf(balance -> balance.signum() == 0);
        return balances.toString();
    }

    private JsonNode proof(int day) {
        return proof(LocalDate.of(2025, 3, day));
    }

    private JsonNode proof(LocalDate date) {
        return json(get(OPS, "/v1/ledger/proof-of-cash?date=" + date));
    }

    private String figures(String source, int day) {
        return values(
                row(proof(day).path("sources"), "source", source),
                "status",
                "ledger",
                "linesNotPosted",
                "transfersNotStated",
                "stated");
    }

    private List<String> open(int day) {
        return row(proof(day).path("currencies"), "currency", currency)
                .path("openItems")
                .valueStream()
                .map(item -> values(item, "status", "amount"))
                .toList();
    }
}
