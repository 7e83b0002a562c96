package dev.paysaga.account.suspense.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.ledger.domain.Account.Kind;
import dev.paysaga.account.ledger.domain.AdjustableAccount;
import dev.paysaga.account.payment.domain.Payment;
import dev.paysaga.account.payment.domain.Terms;
import dev.paysaga.account.suspense.domain.AccountWorkOrder.Resolution;
import dev.paysaga.account.suspense.domain.Adjustments.RelatedWorkOrders;
import dev.paysaga.events.PostToSuspense;
import dev.paysaga.events.ResolveWorkOrder;
import dev.paysaga.events.WorkOrderOpened;
import dev.paysaga.events.WorkOrderResolved;
import dev.paysaga.saga.ImpossibleTransition;
import java.math.BigInteger;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The whole table: every state of a difference with both commands. Merchant "m", wallet "w", merchant's account "t". */
class AdjustmentsTest {

    static final UUID WORK_ORDER = new UUID(7, 7);
    static final UUID ORDER = new UUID(8, 8);

    @ParameterizedTest(name = "{0}, {1}: transfers {2}, events {3}")
    @CsvSource(delimiter = '|', textBlock = """
            # known      | command   | transfers                               | events
            NEW          | POST      | ADJUSTMENT m/w ~/SUSPENSE-EUR 10        | WorkOrderOpened DIFFERENCE_SUSPENDED 10
            SUSPENDED    | POST      |                                         | WorkOrderOpened DIFFERENCE_SUSPENDED 10
            RETURNED     | POST      |                                         | WorkOrderResolved RETURN
            PAID_OUT     | POST      |                                         | WorkOrderResolved PAY_OUT
            NOT_POSTED   | POST      |                                         | WorkOrderOpened DIFFERENCE_NOT_POSTED
            WRITTEN_OFF  | POST      |                                         | WorkOrderResolved WRITE_OFF
            SUSPENDED    | RETURN    | RETURN ~/SUSPENSE-EUR m/w 10            | WorkOrderResolved RETURN
            SUSPENDED    | PAY_OUT   | PAY_OUT ~/SUSPENSE-EUR ~/EXTERNAL-EUR 10 | WorkOrderResolved PAY_OUT
            SUSPENDED    | PAY_TO    | PAY_OUT ~/SUSPENSE-EUR m/t 10           | WorkOrderResolved PAY_OUT
            SUSPENDED    | WRITE_OFF | impossible                              |
            SUSPENDED    | RETRY     | impossible                              |
            RETURNED     | RETURN    |                                         | WorkOrderResolved RETURN
            RETURNED     | PAY_OUT   |                                         | WorkOrderResolved RETURN
            PAID_OUT     | RETURN    |                                         | WorkOrderResolved PAY_OUT
            NOT_POSTED   | WRITE_OFF |                                         | WorkOrderResolved WRITE_OFF
            NOT_POSTED   | RETURN    | impossible                              |
            NOT_POSTED   | PAY_OUT   | impossible                              |
            WRITTEN_OFF  | WRITE_OFF |                                         | WorkOrderResolved WRITE_OFF
            """)
    void reacts(String known, String command, String transfers, String events) {
        if ("impossible".equals(transfers)) {
            assertThatExceptionOfType(ImpossibleTransition.class).isThrownBy(() -> react(command, known));
            return;
        }
        AdjustmentDecision decision = react(command, known);
        assertThat(transfers(decision)).isEqualTo(orEmpty(transfers));
        assertThat(events(decision)).isEqualTo(events);
        if (decision.transfers().isEmpty()) {
            assertThat(decision.adjusted()).as("no balance changes").isNull();
        }
    }

    @ParameterizedTest(name = "{0} {1}, wallet {2}, {3}: transfers {4}, wallet {5}")
    @CsvSource(delimiter = '|', textBlock = """
            # account | amount | wallet | status  | transfer or refusal               | wallet
            m/w       | 10     | 50/40  | OPEN    | ADJUSTMENT m/w ~/SUSPENSE-EUR 10  | 40/40
            m/w       | 11     | 50/40  | OPEN    | INSUFFICIENT_FUNDS                |
            m/w       | 10     | 50/40  | BLOCKED | ADJUSTMENT m/w ~/SUSPENSE-EUR 10  | 40/40
            m/w       | 50     | 50/0   | CLOSED  | ADJUSTMENT m/w ~/SUSPENSE-EUR 50  | 0/0
            m/w       | -10    | 50/40  | OPEN    | ADJUSTMENT ~/SUSPENSE-EUR m/w 10  | 60/40
            m/w       | -10    | 50/40  | BLOCKED | ACCOUNT_BLOCKED                   |
            m/w       | -10    | 50/0   | CLOSED  | ACCOUNT_CLOSED                    |
            m/w       | -10    | 9223372036854775800/0 | OPEN | BALANCE_LIMIT         |
            m/t       | 70     | 50/0   | OPEN    | ADJUSTMENT m/t ~/SUSPENSE-EUR 70  |
            m/t       | 71     | 50/0   | OPEN    | INSUFFICIENT_FUNDS                |
            m/t       | -10    | 50/0   | OPEN    | ADJUSTMENT ~/SUSPENSE-EUR m/t 10  |
            m/t       | -10    | 50/0   | CLOSED  | ACCOUNT_CLOSED                    |
            m/unknown | 10     | 50/0   | OPEN    | UNKNOWN_ACCOUNT                   |
            m/w       | 0      | 50/0   | OPEN    | INVALID_AMOUNT                    |
            m/w       | -9223372036854775808 | 50/0 | OPEN | INVALID_AMOUNT             |
            """)
    void posts_an_available_amount_and_opens_a_work_order_for_a_refused_one(
            String account, long amount, String wallet, String status, String outcome, @Nullable String after) {
        AdjustableAccount adjustable = switch (account) {
            case "m/w" -> AdjustableAccount.of(wallet(wallet, status));
            case "m/t" -> merchantAccount(status);
            default -> null;
        };
        AdjustmentDecision decision =
                Adjustments.on(post(WORK_ORDER, account, "EUR", amount), RelatedWorkOrders.NONE, adjustable);
        if (!outcome.startsWith("ADJUSTMENT")) {
            assertThat(decision.transfers()).isEmpty();
            assertThat(events(decision)).isEqualTo("WorkOrderOpened DIFFERENCE_NOT_POSTED");
            assertThat(decision.workOrders()).singleElement().satisfies(workOrder -> {
                assertThat(workOrder.detail()).contains(outcome, account, "alice");
                assertThat(workOrder.suspended()).isZero();
            });
            return;
        }
        assertThat(transfers(decision)).isEqualTo(outcome);
        assertThat(events(decision)).isEqualTo("WorkOrderOpened DIFFERENCE_SUSPENDED " + amount);
        assertThat(decision.workOrders())
                .singleElement()
                .satisfies(workOrder -> assertThat(workOrder.suspended()).isEqualTo(amount));
        if (after != null) {
            Account adjusted = decision.adjusted().account();
            assertThat(adjusted.posted() + "/" + adjusted.held()).isEqualTo(after);
        }
    }

    @ParameterizedTest(name = "{0} in suspense, {1}, account {2}: transfers {3}, events {4}")
    @CsvSource(delimiter = '|', textBlock = """
            # in suspense | command | account     | transfers                                | events
            10            | RETURN  | 50/0 OPEN   | RETURN ~/SUSPENSE-EUR m/w 10             | WorkOrderResolved RETURN
            10            | RETURN  | 50/0 CLOSED |                                          | WorkOrderOpened DIFFERENCE_SUSPENDED 10
            10            | PAY_TO  | none        |                                          | WorkOrderOpened DIFFERENCE_SUSPENDED 10
            10            | PAY_TO  | USD         |                                          | WorkOrderOpened DIFFERENCE_SUSPENDED 10
            -10           | RETURN  | 10/0 CLOSED | RETURN m/w ~/SUSPENSE-EUR 10             | WorkOrderResolved RETURN
            -10           | RETURN  | 50/41 OPEN  |                                          | WorkOrderOpened DIFFERENCE_SUSPENDED -10
            -10           | PAY_OUT | 0/0 OPEN    | PAY_OUT ~/EXTERNAL-EUR ~/SUSPENSE-EUR 10 | WorkOrderResolved PAY_OUT
            -10           | PAY_TO  | 50/0 OPEN   | PAY_OUT m/w ~/SUSPENSE-EUR 10            | WorkOrderResolved PAY_OUT
            """)
    void resolves_a_difference_in_suspense_or_missing_there(
            long suspended, String command, String account, String transfers, String events) {
        AccountWorkOrder workOrder = suspended(suspended);
        AdjustableAccount adjustable = switch (account) {
            case "none" -> null;
            case "USD" -> AdjustableAccount.of(Account.open("m", "w", Kind.WALLET, "USD"));
            default -> AdjustableAccount.of(wallet(account.split(" ")[0], account.split(" ")[1]));
        };
        boolean named = command.equals("PAY_TO");
        var resolution = resolve(workOrder, named ? "PAY_OUT" : command, named ? "m/w" : null);

        AdjustmentDecision decision = Adjustments.resolve(resolution, workOrder, adjustable, adjustable);

        assertThat(transfers(decision)).isEqualTo(orEmpty(transfers));
        assertThat(events(decision)).isEqualTo(events);
        AccountWorkOrder after = decision.workOrders().getFirst();
        assertThat(after.isOpen()).isEqualTo(transfers == null);
        if (after.isOpen()) {
            assertThat(after.detail()).as("the refusal and the question").contains("refused: ", "\nwhy");
            assertThat(Adjustments.resolve(resolution, after, adjustable, adjustable)
                            .workOrders()
                            .getFirst()
                            .detail())
                    .as("a second refusal replaces the first")
                    .isEqualTo(after.detail());
        } else {
            assertThat(transfers(Adjustments.resolve(resolution, after, adjustable, adjustable)))
                    .as("resolved once")
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"10, has 0.10 EUR too much", "-650, lacks 6.50 EUR", "65000, has 650.00 EUR too much"})
    void a_work_order_names_the_amount_with_its_decimals(long amount, String text) {
        AdjustmentDecision decision = Adjustments.on(
                post(WORK_ORDER, "m/w", "EUR", amount),
                RelatedWorkOrders.NONE,
                AdjustableAccount.of(wallet("50/0", "OPEN")));

        assertThat(decision.workOrders().getFirst().detail()).contains(text);
    }

    @Test
    void the_balance_of_a_merchant_may_exceed_a_long() {
        Account merchant = Account.open("m", "t", Kind.MERCHANT, "EUR");
        AdjustableAccount merchantAccount = AdjustableAccount.of(
                merchant, BigInteger.valueOf(Long.MAX_VALUE).add(BigInteger.TEN));

        assertThat(merchantAccount.adjustedBy(40).available()).isEqualTo(Long.MAX_VALUE);
        assertThat(merchantAccount.adjustedBy(-40).available()).isEqualTo(Long.MAX_VALUE - 40);
    }

    @Test
    void ids_derive_from_the_work_order_that_the_operator_resolved() {
        PostToSuspense command = post(WORK_ORDER, "m/w", "EUR", 10);
        AdjustmentDecision once =
                Adjustments.on(command, RelatedWorkOrders.NONE, AdjustableAccount.of(wallet("50/0", "OPEN")));
        AdjustmentDecision again =
                Adjustments.on(command, RelatedWorkOrders.NONE, AdjustableAccount.of(wallet("40/0", "OPEN")));
        AdjustmentDecision other = Adjustments.on(
                post(new UUID(7, 9), "m/w", "EUR", 10),
                RelatedWorkOrders.NONE,
                AdjustableAccount.of(wallet("40/0", "OPEN")));

        assertThat(again.transfers()).isEqualTo(once.transfers());
        assertThat(again.workOrders()).isEqualTo(once.workOrders());
        assertThat(other.transfers().getFirst().id())
                .isNotEqualTo(once.transfers().getFirst().id());
        assertThat(once.transfers().getFirst().workOrderId())
                .isEqualTo(once.workOrders().getFirst().id());
    }

    @Test
    void one_work_order_causes_one_posting() {
        RelatedWorkOrders related = new RelatedWorkOrders(null, suspended(10), null);
        var others = List.of(
                post(WORK_ORDER, "m/w", "EUR", 11),
                post(WORK_ORDER, "m/w", "USD", 10),
                new PostToSuspense(WORK_ORDER, new UUID(1, 1), "m", "m/w", null, "EUR", 10L, "alice", null));
        assertThat(others)
                .allSatisfy(command -> assertThatExceptionOfType(ImpossibleTransition.class)
                        .isThrownBy(
                                () -> Adjustments.on(command, related, AdjustableAccount.of(wallet("50/0", "OPEN")))));
    }

    @Test
    void a_refused_difference_can_be_posted_from_its_own_work_order() {
        AccountWorkOrder refused = known("NOT_POSTED").refused();
        PostToSuspense corrected = post(refused.id(), "m/w", "EUR", 10);
        RelatedWorkOrders related = new RelatedWorkOrders(refused, null, null);

        AdjustmentDecision refusedAgain =
                Adjustments.on(corrected, related, AdjustableAccount.of(wallet("9/0", "OPEN")));
        assertThat(refusedAgain.transfers()).isEmpty();
        assertThat(refusedAgain.workOrders()).singleElement().satisfies(workOrder -> {
            assertThat(workOrder.id()).isEqualTo(refused.id());
            assertThat(workOrder.detail())
                    .startsWith("alice decided")
                    .contains("INSUFFICIENT_FUNDS", "\n" + refused.detail());
        });

        AdjustmentDecision posted = Adjustments.on(corrected, related, AdjustableAccount.of(wallet("10/0", "OPEN")));
        assertThat(transfers(posted)).isEqualTo("ADJUSTMENT m/w ~/SUSPENSE-EUR 10");
        assertThat(events(posted))
                .isEqualTo("WorkOrderOpened DIFFERENCE_SUSPENDED 10, WorkOrderResolved POST_TO_SUSPENSE");
        RelatedWorkOrders closed = new RelatedWorkOrders(
                posted.workOrders().get(1), posted.workOrders().getFirst(), null);
        assertThat(Adjustments.on(corrected, closed, AdjustableAccount.of(wallet("10/0", "OPEN")))
                        .transfers())
                .isEmpty();
        assertThatExceptionOfType(ImpossibleTransition.class)
                .as("no other work order is resolved by a posting")
                .isThrownBy(() -> Adjustments.on(
                        corrected,
                        new RelatedWorkOrders(suspended(10), null, null),
                        AdjustableAccount.of(wallet("10/0", "OPEN"))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"PAYER m/w", "MERCHANT m/t", "NEITHER null"})
    void the_account_is_named_or_belongs_to_the_order(String sideAndAccount) {
        String[] words = sideAndAccount.split(" ");
        var terms = new Terms("m/w", "m/t", "EUR", 30, null, null);
        Payment payment = new Payment(ORDER, "m", Payment.Status.CAPTURED, terms, null, List.of(), 1);
        var byMerchant = new PostToSuspense(WORK_ORDER, ORDER, "m", null, words[0], "EUR", 10L, "alice", null);
        var byAnother = new PostToSuspense(WORK_ORDER, ORDER, "n", null, words[0], "EUR", 10L, "alice", null);

        assertThat(String.valueOf(payment.adjustedAccount(byMerchant))).isEqualTo(words[1]);
        assertThat(payment.adjustedAccount(byAnother)).isNull();
        assertThat(Payment.unseen(ORDER).adjustedAccount(byMerchant)).isNull();
        assertThat(payment.adjustedAccount(post(WORK_ORDER, "n/x", "EUR", 1))).isEqualTo("n/x");
    }

    @Test
    void a_resolution_must_match_order_merchant_and_amount() {
        AccountWorkOrder workOrder = suspended(10);
        var wrong = List.of(
                new ResolveWorkOrder(workOrder.id(), new UUID(1, 1), "m", "RETURN", null, null, "ops", null, null),
                new ResolveWorkOrder(workOrder.id(), ORDER, "n", "RETURN", null, null, "ops", null, null),
                new ResolveWorkOrder(workOrder.id(), ORDER, "m", "RETURN", null, 11L, "ops", null, null),
                new ResolveWorkOrder(workOrder.id(), ORDER, "m", "RETURN", "r", null, "ops", null, null),
                new ResolveWorkOrder(workOrder.id(), ORDER, "m", "RETURN", null, null, "ops", null, "m/w"));
        AdjustableAccount adjustable = AdjustableAccount.of(wallet("50/0", "OPEN"));
        assertThat(wrong)
                .allSatisfy(command -> assertThatExceptionOfType(ImpossibleTransition.class)
                        .isThrownBy(() -> Adjustments.resolve(command, workOrder, adjustable, adjustable)));
    }

    // ---- given ----

    private static RelatedWorkOrders known(String status) {
        return switch (status) {
            case "NEW" -> RelatedWorkOrders.NONE;
            case "SUSPENDED" -> new RelatedWorkOrders(null, suspended(10), null);
            case "RETURNED" ->
                new RelatedWorkOrders(null, suspended(10).resolved(new Resolution("RETURN", "ops", null)), null);
            case "PAID_OUT" ->
                new RelatedWorkOrders(null, suspended(10).resolved(new Resolution("PAY_OUT", "ops", null)), null);
            case "NOT_POSTED" ->
                new RelatedWorkOrders(
                        null,
                        null,
                        Adjustments.on(post(WORK_ORDER, "m/w", "EUR", 10), RelatedWorkOrders.NONE, null)
                                .workOrders()
                                .getFirst());
            default ->
                new RelatedWorkOrders(
                        null, null, known("NOT_POSTED").refused().resolved(new Resolution("WRITE_OFF", "ops", null)));
        };
    }

    private static AccountWorkOrder suspended(long amount) {
        return AccountWorkOrder.differenceSuspended(post(WORK_ORDER, "m/w", "EUR", amount), "m", "why");
    }

    private static Account wallet(String balance, String status) {
        String[] parts = balance.split("/");
        return new Account(
                "m",
                "w",
                Kind.WALLET,
                "EUR",
                Account.Status.valueOf(status),
                Long.parseLong(parts[0]),
                Long.parseLong(parts[1]));
    }

    private static AdjustableAccount merchantAccount(String status) {
        return AdjustableAccount.of(
                Account.open("m", "t", Kind.MERCHANT, "EUR").with(Account.Status.valueOf(status)),
                BigInteger.valueOf(70));
    }

    // ---- when ----

    private static AdjustmentDecision react(String command, String status) {
        RelatedWorkOrders related = known(status);
        AdjustableAccount wallet = AdjustableAccount.of(wallet("50/0", "OPEN"));
        AccountWorkOrder workOrder = related.suspended() == null ? related.refused() : related.suspended();
        return switch (command) {
            case "POST" -> Adjustments.on(post(WORK_ORDER, "m/w", "EUR", 10), related, wallet);
            case "PAY_TO" ->
                Adjustments.resolve(resolve(workOrder, "PAY_OUT", "m/t"), workOrder, wallet, merchantAccount("OPEN"));
            default -> Adjustments.resolve(resolve(workOrder, command, null), workOrder, wallet, null);
        };
    }

    private static PostToSuspense post(UUID workOrder, String account, String currency, long amount) {
        return new PostToSuspense(workOrder, ORDER, "m", account, null, currency, amount, "alice", null);
    }

    private static ResolveWorkOrder resolve(AccountWorkOrder workOrder, String action, @Nullable String account) {
        return new ResolveWorkOrder(workOrder.id(), ORDER, "m", action, null, null, "ops", null, account);
    }

    // ---- then ----

    private static String transfers(AdjustmentDecision decision) {
        return decision.transfers().stream()
                .map(t -> t.kind() + " " + t.debitAccount() + " " + t.creditAccount() + " " + t.amount())
                .collect(Collectors.joining(", "));
    }

    private static String events(AdjustmentDecision decision) {
        return decision.events().stream().map(AdjustmentsTest::describe).collect(Collectors.joining(", "));
    }

    private static String describe(SpecificRecord event) {
        return switch (event) {
            case WorkOrderOpened e ->
                "WorkOrderOpened " + e.getKind() + (e.getAmount() == null ? "" : " " + e.getAmount());
            case WorkOrderResolved e -> "WorkOrderResolved " + e.getAction();
            default -> event.getSchema().getName();
        };
    }

    private static String orEmpty(@Nullable String text) {
        return text == null ? "" : text;
    }
}
