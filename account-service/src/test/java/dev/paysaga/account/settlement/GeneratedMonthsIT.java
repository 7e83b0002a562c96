package dev.paysaga.account.settlement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.account.settlement.domain.GeneratedBank;
import dev.paysaga.account.settlement.domain.GeneratedBank.File;
import dev.paysaga.account.settlement.domain.GeneratedBank.Movement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Generated months as files, through the API and the database. The shop records its payers' money at any time, and an operator takes
 * offered actions at random. {@code -Dpaysaga.first-month=4 -Dpaysaga.last-month=60} runs others, up to about 100 at once.
 */
class GeneratedMonthsIT extends SettlementTestBase {

    private static final long FUNDS = 1_000_000;

    /** @param due what the shop records; negative for withdrawals */
    private record Payer(String wallet, long due, long received) {}

    private record Truth(long amount, String text, @Nullable Payer payer) {}

    private final List<Payer> payers = new ArrayList<>();
    private final List<Truth> truth = new ArrayList<>();
    private final List<Runnable> steps = new ArrayList<>();
    private final List<String> story = new ArrayList<>();
    private Random random = new Random(0);

    static IntStream seeds() {
        return IntStream.rangeClosed(
                Integer.getInteger("paysaga.first-month", 1), Integer.getInteger("paysaga.last-month", 3));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void each_line_counts_once_and_the_month_can_be_closed(int seed) {
        random = new Random(seed * 7919L);
        createSourcesFromTheFirst();
        IntStream.range(0, 5).forEach(this::addPayer);
        truth.add(new Truth(-290, "Fee", null));
        truth.add(new Truth(2500, "STRIPE payout", null));
        Collections.shuffle(truth, random);
        IntStream.range(0, truth.size())
                .forEach(i -> truth.set(
                        i,
                        new Truth(
                                truth.get(i).amount(),
                                truth.get(i).text() + " Z" + i,
                                truth.get(i).payer())));
        var month = new GeneratedBank(random, truth.stream().map(Truth::amount).iterator());
        var files =
                new BankFiles(month, currency, truth.stream().map(Truth::text).toList());
        steps.add(() -> providerReports(month));
        IntStream.range(0, 15).forEach(i -> steps.add(this::operatorActs));
        // A file that leaves a gap is refused, so most come in their order.
        var waiting = new ArrayList<>(month.files);
        waiting.sort(Comparator.comparing(File::from));
        for (int i = 0; i < month.files.size(); i++) {
            steps.add(() -> bankReports(files, waiting.removeFirst()));
            steps.add(() -> bankReports(files, pick(month.files)));
        }
        Collections.shuffle(steps, random);

        for (Runnable step : steps) {
            step.run();
            if (random.nextInt(3) > 0) {
                matching.run();
            }
        }
        bankReports(files, month.wholeMonth());
        matching.run();
        IntStream.range(0, 10).forEach(i -> operatorActs());
        matching.run();
        for (JsonNode line : lines(bank, "SUSPENDED")) {
            if (truth.get(numberOf(line)).payer() instanceof Payer payer) {
                assign(line, merchant + "/" + payer.wallet());
            }
        }
        matching.run();
        lines(bank, "SUSPENDED").forEach(line -> assign(line, null));

        assertThat(lines(bank, ""))
                .as("%s", story)
                .map(GeneratedMonthsIT::numberOf)
                .hasSize(month.movements.size())
                .doesNotHaveDuplicates();
        assertThat(-balance("BANK")).as("%s", story).isEqualTo(month.balance(month.movements.size()));
        assertThat(payers)
                .allSatisfy(payer -> assertThat((posted(payer.wallet()) - FUNDS) * Long.signum(payer.due()))
                        .as("%s in %s", payer, story)
                        .isLessThanOrEqualTo(Math.max(Math.abs(payer.due()), Math.abs(payer.received()))));
        JsonNode proof = json(get(
                OPS,
                "/v1/ledger/proof-of-cash?date=" + month.movements.getLast().date()));
        assertThat(values(proof, "dateFinal", "undecidedLines")).as("%s", story).isEqualTo("true 0");
        assertThat(proof.path("sources").findValuesAsString("status")).containsExactly("PROVEN", "PROVEN");
    }

    @ParameterizedTest
    @ValueSource(strings = {"10 2500 Thanks", "10 5000 NO-1"})
    void a_deposit_that_was_matched_with_a_strangers_line_does_not_get_its_own_line_too(String strangers) {
        createSources(0);
        deposited("NO-1", 2500, 9);
        UUID deposit = deposited("NO-2", 2500, 9);
        long closing = Long.parseLong(strangers.split(" ", -1)[1]) + 2500;
        imported(bank, "", mt940(0, 10, closing - 2500, strangers));
        matching.run();
        String match = "{'lines': ['%s'], 'transfers': ['%s'], 'note': 'equal'}"
                .formatted(lines(bank, "SUSPENDED").getFirst().path("lineId").asString(), deposit);
        post(OPS, "/v1/matches", match).expectStatus().isCreated();
        assertThat(json(get(
                                OPS,
                                "/v1/statement-lines/"
                                        + lines(bank, "")
                                                .getFirst()
                                                .path("lineId")
                                                .asString() + "/candidates"))
                        .path("matched"))
                .map(transfer -> values(transfer, "reference", "account"))
                .contains("NO-2 " + merchant + "/shop");
        imported(bank, "", mt940(0, 11, closing, strangers, "11 2500 NO-2"));
        matching.run();

        assign(lines(bank, "SUSPENDED").getFirst(), merchant + "/shop");

        assertThat(posted("shop")).isEqualTo(5000);
    }

    private void createSourcesFromTheFirst() {
        String mapping = JsonMapper.shared().writeValueAsString(BankFiles.MAPPING.formatted(currency));
        post(OPS, "/v1/statement-sources", """
                {'name': '%s', 'type': 'BANK', 'currency': '%s', 'accountNumbers': ['XX01'], 'startDate': '2025-03-01',
                 'merchantId': '%s', 'mapping': %s}""".formatted(bank, currency, merchant, mapping))
                .expectStatus()
                .isCreated();
        post(OPS, "/v1/statement-sources", """
                {'name': '%s', 'type': 'PROVIDER', 'currency': '%s', 'startDate': '2025-03-01', 'providerAccountId': '%s',
                 'payoutText': 'stripe', 'paysTo': '%s'}""".formatted(provider, currency, providerAccount, bank))
                .expectStatus()
                .isCreated();
        open("shop", "MERCHANT", currency);
    }

    /** One or two equal deposits or withdrawals, whose money arrives exact, short or in excess, at once or in parts. A stranger's line can have the same number. */
    private void addPayer(int number) {
        String wallet = "payer" + number;
        int sign = random.nextInt(4) == 0 ? -1 : 1;
        boolean bare = random.nextBoolean();
        List<String> numbers = IntStream.range(0, random.nextInt(4) == 0 ? 2 : 1)
                .mapToObj(i -> (bare ? "20" : "NO-") + number + i)
                .toList();
        long due = 2500L * numbers.size();
        var payer = new Payer(wallet, sign * due, sign * (due + pick(List.of(0, 0, -500, 500))));
        payers.add(payer);
        open(wallet, "WALLET", currency).expectStatus().isCreated();
        deposit(wallet, "FUNDS-" + number, FUNDS).expectStatus().isCreated();
        for (String each : numbers) {
            steps.add(() -> story.add(each + " recorded: "
                    + (sign > 0 ? deposit(wallet, each, 2500) : withdraw(wallet, each, 2500))
                            .returnResult()
                            .getStatus()));
        }
        if (bare) {
            truth.add(new Truth(sign * 20_000L, "Tax " + numbers.getFirst(), null));
        }
        String text = String.join(" ", numbers);
        long first = random.nextInt(3) == 0 ? sign * 1000L : 0;
        if (first != 0) {
            truth.add(new Truth(first, text, payer));
        }
        truth.add(new Truth(payer.received() - first, text, payer));
    }

    private void providerReports(GeneratedBank month) {
        var lines = new ArrayList<String>(List.of("t1 01 2600 100 charge ch_1"));
        card("CHARGE", "ch_1", 2600, 1);
        for (Movement line : month.movements) {
            if (truth.get(line.number()).text().startsWith("STRIPE")) {
                lines.add("t2 %02d -2500 0 payout po_1".formatted(line.date().getDayOfMonth()));
            }
        }
        story.add("the provider's report");
        imported(
                provider,
                "?closing=" + (lines.size() == 1 ? 2500 : 0) + "&date=2025-03-31",
                report(lines.toArray(String[]::new)));
    }

    private void bankReports(BankFiles files, File file) {
        JsonNode result = json(upload(bank, "", files.write(file)));
        if (result.path("newLines").asInt(0) > 0) {
            story.add("%s with the lines %d to %d".formatted(file.format(), file.from(), file.to() - 1));
        }
        assertThat(result.path("type").asString("")).as("%s", result).matches("|.*statement-(gap|ambiguous)");
        List<Integer> stored =
                lines(bank, "").stream().map(GeneratedMonthsIT::numberOf).toList();
        assertThat(stored).as("%s", story).doesNotHaveDuplicates();
        JsonNode proof = proofOfSource(bank, "");
        if (proof.path("status").asString().equals("PROVEN") && result.has("newLines")) {
            assertThat(proof.path("stated").asLong())
                    .as("%s", story)
                    .isEqualTo(files.bank().balance(Collections.max(stored) + 1));
        }
    }

    /** Picks a random suspended line, and either matches it with a candidate or assigns it to a wallet, fees or no account. */
    private void operatorActs() {
        List<JsonNode> suspended = lines(bank, "SUSPENDED");
        if (suspended.isEmpty()) {
            return;
        }
        JsonNode line = pick(suspended);
        String id = line.path("lineId").asString();
        List<JsonNode> offered = List.copyOf(json(get(OPS, "/v1/statement-lines/" + id + "/candidates"))
                .path("transfers")
                .values());
        if (!offered.isEmpty() && random.nextBoolean()) {
            JsonNode transfer = pick(offered);
            String match = "{'lines': ['%s'], 'transfers': ['%s'], 'note': 'suggested'}"
                    .formatted(id, transfer.path("transferId").asString());
            story.add(values(line, "text", "suspended") + " matched with " + values(transfer, "reference") + ": "
                    + post(OPS, "/v1/matches", match).returnResult().getStatus());
        } else if (truth.get(numberOf(line)).payer() instanceof Payer payer && random.nextInt(4) > 0) {
            assign(line, merchant + "/" + payer.wallet());
        } else {
            assign(line, random.nextBoolean() ? null : "~/FEES-" + bank + "-" + currency);
        }
    }

    private void assign(JsonNode line, @Nullable String account) {
        String decision = "{'action': 'PAY_OUT'" + (account == null ? "" : ", 'account': '" + account + "'") + "}";
        story.add(values(line, "text", "suspended") + " to " + account + ": "
                + values(json(decide(line, decision)), "status"));
    }

    private long posted(String wallet) {
        return jdbc.sql("""
                select sum(case when credit_account = :key then amount else -amount end)
                from transfers where :key in (debit_account, credit_account)
                """)
                .param("key", merchant + "/" + wallet)
                .query(Long.class)
                .single();
    }

    private static int numberOf(JsonNode line) {
        return Integer.parseInt(line.path("text").asString().replaceAll(".* Z", ""));
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
