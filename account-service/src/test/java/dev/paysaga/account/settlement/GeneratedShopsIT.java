package dev.paysaga.account.settlement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.events.StockReserved;
import dev.paysaga.sandbox.Operation;
import dev.paysaga.sandbox.SandboxFault;
import dev.paysaga.sandbox.TestCard;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A shop's card orders at the sandbox, whose money also moves in other ways. Their steps are interleaved at random, and an operator
 * tries to assign every suspended line to the merchant. It takes the seeds of {@link GeneratedMonthsIT}.
 */
class GeneratedShopsIT extends SettlementTestBase {

    private final List<String> bankLines = new ArrayList<>();
    private long atBank = 10_000;

    @ParameterizedTest
    @MethodSource("dev.paysaga.account.settlement.GeneratedMonthsIT#seeds")
    void payments_elsewhere_and_invoices_count_once(int seed) {
        var random = new Random(seed * 7919L);
        openShop();

        live(random, List.of(paidElsewhere(random, 300), paidElsewhere(random, 450), invoice(random)));

        assertThat(merchantBalance()).isEqualTo(700 + 550 + 1000);
    }

    @ParameterizedTest
    @MethodSource("dev.paysaga.account.settlement.GeneratedMonthsIT#seeds")
    void what_the_provider_did_during_a_long_gap_counts_once(int seed) {
        var random = new Random(seed * 7919L);
        openShop();
        List<UUID> orders = List.of(paid(), paid());
        loseCallbacksAndEvents();

        live(
                random,
                List.of(
                        List.of(() -> stripe.refund(page(orders.getFirst()), 300), this::fetch),
                        List.of(() -> stripe.dispute(page(orders.getLast()), 1000), this::fetch)));

        eventually(() -> {
            operatorAssignsAll();
            assertThat(lines(provider, "")).map(line -> values(line, "status")).containsOnly("MATCHED");
        });
        awaitBalance(700);
    }

    @Test
    void a_refunds_line_waits_while_the_provider_cannot_be_asked() {
        openShop();
        UUID order = paid();
        loseCallbacksAndEvents();
        stripe.refund(page(order), 300);
        fetch();
        stripe.failNext(Operation.READ_REFUND, SandboxFault.LOST_RESPONSE);
        stripe.failAlways(Operation.INQUIRE, SandboxFault.LOST_RESPONSE);

        operatorAssignsAll();

        String line = values(lines(provider, "OPEN").getFirst(), "lineId");
        assertThat(problem(post(OPS, "/v1/statement-lines/" + line + "/suspension", "")))
                .isEqualTo("409 awaits-provider");
        stripe.release();
        eventually(() -> {
            operatorAssignsAll();
            assertThat(lines(provider, "OPEN")).isEmpty();
        });
        awaitBalance(700);
    }

    private void openShop() {
        currency = "EUR";
        createSources(atBank);
    }

    private void loseCallbacksAndEvents() {
        stripe.sendCallbacksTo(null);
        jdbc.sql(
                        "update provider_accounts set changes_at = now() + interval '1 day', changes_due_at = now() + interval '1 day' where provider_account_id = ?")
                .param(providerAccount)
                .update();
    }

    private void live(Random random, List<List<Runnable>> stories) {
        var left = new ArrayList<>(stories.stream().map(ArrayDeque::new).toList());
        while (!left.isEmpty()) {
            left.get(random.nextInt(left.size())).remove().run();
            left.removeIf(ArrayDeque::isEmpty);
            if (random.nextInt(3) > 0) {
                operatorAssignsAll();
            }
        }
        operatorAssignsAll();
    }

    /** A refund fails. Staff send the money from the bank, before or after they record that. */
    private List<Runnable> paidElsewhere(Random random, long amount) {
        UUID order = paid();
        poll(refund(order, "R", "EUR", amount));
        awaitSnapshot(order, "SUCCEEDED");
        stripe.failRefund(page(order));
        eventually(() -> assertThat(openWorkOrders(order)).hasSize(1));
        List<Runnable> steps = List.of(
                () -> eventually(() -> {
                    openWorkOrders(order).forEach(id -> poll(resolve(id, order, "PAY_OUT")));
                    assertThat(transfers(order)).contains("PAY_OUT");
                }),
                () -> bankReports(-amount, "Your return"));
        return random.nextBoolean() ? steps : steps.reversed();
    }

    /** The payer pays an invoice both by bank transfer and on its page. */
    private List<Runnable> invoice(Random random) {
        UUID order = newOrder();
        poll(StockReserved.newBuilder(byCard(order, merchant, 1000))
                .setReference("INV-1001")
                .build());
        awaitStatus(order, "AUTHORIZING");
        List<Runnable> steps = List.of(() -> bankReports(1000, "Invoice inv 1001"), () -> {
            stripe.pay(page(order), TestCard.PAYS);
            stripe.capture(page(order), 1000);
            awaitStatus(order, "CAPTURED");
        });
        return random.nextBoolean() ? steps : steps.reversed();
    }

    private void bankReports(long amount, String text) {
        int day = 10 + bankLines.size();
        bankLines.add(day + " " + amount + " " + text);
        atBank += amount;
        imported(bank, "", mt940(10_000, day, atBank, bankLines.toArray(String[]::new)));
    }

    private void operatorAssignsAll() {
        matchAfterAskingTheProvider();
        Stream.of(bank, provider)
                .flatMap(source -> lines(source, "SUSPENDED").stream())
                .forEach(line -> json(decide(line, "{'action': 'PAY_OUT', 'account': '" + merchant + "/t'}")));
    }
}
