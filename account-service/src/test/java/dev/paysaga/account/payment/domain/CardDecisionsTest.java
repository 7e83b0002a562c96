package dev.paysaga.account.payment.domain;

import static dev.paysaga.account.payment.domain.PaymentExamples.orEmpty;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.account.provider.domain.Outcome;
import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.events.PaymentBalanceChanged;
import dev.paysaga.events.RefundFailed;
import dev.paysaga.events.RefundReported;
import dev.paysaga.events.WorkOrderOpened;
import dev.paysaga.saga.ImpossibleTransition;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

/** The specification of card payments is the table card-decisions.csv, in the steps of {@link CardStory}. */
class CardDecisionsTest {

    @ParameterizedTest(name = "{0}: {1}")
    @CsvFileSource(resources = "/card-decisions.csv", delimiter = '|')
    void decides(
            String given,
            String when,
            Payment.Status status,
            @Nullable String calls,
            String balances,
            @Nullable String events) {
        var story = new CardStory().play(given);
        int before = story.decisions.size();

        story.play(when);

        assertThat(List.of(story.payment.status(), story.sendable(), story.balances(), story.eventsSince(before)))
                .isEqualTo(List.of(status, orEmpty(calls), balances, orEmpty(events)));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvFileSource(resources = "/card-decisions.csv", delimiter = '|')
    void a_restore_from_any_point_ends_with_the_same_balances_and_repeats_no_refund(String given, String when) {
        var lost = new CardStory().play(given).play(when);
        Card card = lost.payment.card();
        Snapshot last = card == null ? null : card.snapshot();
        for (int kept = 0; kept <= lost.decisions.size(); kept++) {
            var restored = new CardStory();
            lost.decisions.subList(0, kept).forEach(restored::apply);
            lost.decisions.stream().skip(kept).forEach(decision -> restored.restore(decision.events(), lost.received));
            assertThat(restored.openWorkOrders())
                    .as("%d decisions kept", kept)
                    .hasSameElementsAs(lost.openWorkOrders());
            if (card != null && card.page() != null) {
                assertThat(restored.payment.requireCard())
                        .extracting(Card::review, Card::disputes)
                        .containsExactly(card.review(), card.disputes());
            }
            lost.received.forEach(restored::receive);
            if (last != null) {
                restored.apply(CardSnapshots.on(last, restored.payment, restored.accounts, lost.now));
                assertThat(restored.payment.requireCard().openCalls())
                        .noneMatch(call -> last.refunds().stream()
                                .anyMatch(refund -> call.id().equals(refund.callId())));
            }

            assertThat(restored.balances()).as("%d decisions kept", kept).isEqualTo(lost.balances());
            assertThat(restored.payment.refundedAmount()).isEqualTo(lost.payment.refundedAmount());
            if (card != null && card.page() != null) {
                assertThat(restored.sendable()).doesNotContain("START");
            }
        }
    }

    /** A recovery skips the events whose effect it has restored, and processes the others before an inquiry has completed the balance. */
    @ParameterizedTest(name = "{0}: {1}")
    @CsvFileSource(resources = "/card-decisions.csv", delimiter = '|')
    void a_restore_from_any_point_forgets_no_event_and_reports_no_incomplete_balance(String given, String when) {
        var lost = new CardStory().play(given).play(when);
        for (int end = 1; end <= lost.decisions.size(); end++) {
            for (int kept = 0; kept < end; kept++) {
                var restored = new CardStory();
                lost.decisions.subList(0, kept).forEach(restored::apply);
                List<Decision> missing = lost.decisions.subList(kept, end);
                List<SpecificRecord> unprocessed = missing.stream()
                        .flatMap(decision -> Stream.ofNullable(lost.causes.get(decision)))
                        .toList();
                var skipped = new ArrayList<SpecificRecord>();
                for (Decision decision : missing) {
                    skipped.addAll(restored.restore(lost.causes.get(decision), decision.events(), unprocessed));
                }
                int recovered = restored.decisions.size();
                unprocessed.stream().filter(event -> !skipped.contains(event)).forEach(restored::receive);

                assertThat(factsFromEvents(restored.payment))
                        .as("%d of %d decisions kept", kept, end)
                        .isEqualTo(factsFromEvents(missing.getLast().payment()));
                assertThat(restored.eventsSince(recovered))
                        .as("%d of %d decisions kept", kept, end)
                        .doesNotContain("Balance", "WorkOrder");
            }
        }
    }

    @Test
    void a_capture_is_refunded_if_a_restore_has_only_the_balance_that_its_cancellation_published() {
        var lost = new CardStory().play("offered, CAPTURED 1000, cancel");
        var restored = new CardStory();

        lost.decisions.forEach(decision -> restored.restore(decision.events(), lost.received));

        assertThat(restored.play("CAPTURED 1000").sendable()).isEqualTo("REFUND#0");
    }

    @Test
    void a_command_is_not_processed_again_if_only_its_balance_was_published() {
        var story = new CardStory().play("unrefundable");
        var command = PaymentExamples.resolve(
                story.workOrders.get(story.openWorkOrders().getFirst()), "PAY_OUT", null, null);
        List<SpecificRecord> balance = new CardStory()
                .play("unrefundable, resolve PAY_OUT").decisions.getLast().events().stream()
                        .filter(PaymentBalanceChanged.class::isInstance)
                        .toList();

        assertThat(balance).hasSize(1);
        assertThat(story.restore(command, balance, List.of(command))).containsExactly(command);
    }

    /** No inquiry can restore these. */
    private static List<Card.Fact> factsFromEvents(Payment payment) {
        if (payment.card() == null && payment.status() == Payment.Status.CANCELED) {
            return List.of(Card.Fact.CANCELED);
        }
        return Stream.of(Card.Fact.CANCELED, Card.Fact.CONFIRMED)
                .filter(fact -> payment.card() instanceof Card card && card.has(fact))
                .toList();
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            open, CHEAPER             | HELD
            refunding, lost, hours 24 | CAPTURED 1000 r:300:SUCCEEDED
            refunding, lost, hours 24 | resolve RETURN
            """)
    void a_restored_work_order_without_money_closes_like_the_lost_one(String given, String when) {
        var lost = new CardStory().play(given);
        var restored = new CardStory();
        lost.decisions.forEach(decision -> restored.restore(decision.events(), lost.received));
        lost.received.forEach(restored::receive);

        assertThat(restored.openWorkOrders()).hasSize(1);
        assertThat(restored.play(when).openWorkOrders()).isEmpty();
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            -                                               | capture c 1000
            open                                            | capture c 1000
            held                                            | capture c 1001
            held                                            | capture c 0
            held                                            | confirm
            processing                                      | capture c 1000
            processing                                      | confirm
            processing                                      | refund r 1
            held                                            | refund r 1
            paid                                            | cancel
            paid                                            | refund ~r 1
            refunding                                       | refund r 301
            refunding, lost, hours 24                       | resolve RETRY
            unrefundable                                    | resolve RETRY
            unrefundable                                    | resolve RETURN
            held, merchant BLOCKED, CAPTURED 1000, CAPTURED 1000 -1000 | resolve PAY_OUT
            held, merchant CLOSED, CAPTURED 1000, cancel    | resolve PAY_OUT
            paid, CAPTURED 1000 r:3:SUCCEEDED, resolve WRITE_OFF, CAPTURED 1000 r:3:SUCCEEDED | refund r 3
            """)
    void is_impossible(String given, String when) {
        var story = new CardStory().play(given);

        assertThatThrownBy(() -> story.play(when)).isInstanceOf(ImpossibleTransition.class);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            reserve                                         | PROVIDER | false
            open                                            | PAYER    | true
            open, cancel                                    | PROVIDER | true
            open, cancel, CLOSED                            | NOTHING  | true
            processing                                      | DECISION | true
            processing, cancel                              | DECISION | true
            offered, cancel, OPEN, refused, PROCESSING      | DECISION | true
            processing, hours 720, PROCESSING               | DECISION | true
            processing, hours 720, PROCESSING, resolve RETURN, cancel | DECISION | true
            processing, BOUNCED, cancel                     | NOTHING  | true
            processing, cancel, CAPTURED 1000               | PROVIDER | true
            offered, HELD, capture c 1000, accepted, PROCESSING | DECISION | true
            offered, HELD, capture c 1000, lost, PROCESSING | PROVIDER | true
            debited                                         | NOTHING  | true
            held                                            | IDLE     | true
            capturing                                       | PROVIDER | false
            capturing, lost                                 | PROVIDER | true
            paid                                            | NOTHING  | true
            reviewed, CAPTURED 1000, confirm                | IDLE     | true
            refunding                                       | PROVIDER | true
            refunding, CAPTURED 1000 r:300:PENDING          | IDLE     | true
            held, CAPTURED 1000 out:1:SUCCEEDED, confirm    | PROVIDER | true
            """)
    void waits_for(String given, CardWait wait, boolean needsSnapshot) {
        Payment payment = new CardStory().play(given).payment;

        assertThat(CardWait.of(payment)).isEqualTo(wait);
        assertThat(CardCalls.needsSnapshot(payment)).isEqualTo(needsSnapshot);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            refunding, refund s 200, lost, CLOSED      | 500
            refunding, refund s 200, lost, hours 24    | 300
            paid, CLOSED                               | 0
            held, CHEAPER                              | 1000
            processing, hours 720, PROCESSING          | 1000
            held, cancel, CHEAPER                      | 0
            held, cancel, CAPTURED 1000, CHEAPER       | 1000
            held, CAPTURED 1000, CHEAPER, cancel       | 1000
            """)
    void the_stake_of_a_return_is_what_could_be_paid_again(String given, long stake) {
        var story = new CardStory().play(given);
        UUID workOrder = story.openWorkOrders().getFirst();

        assertThat(CardWorkOrders.atStake(workOrder, "RETURN", story.payment)).isEqualTo(stake);
        assertThat(CardWorkOrders.atStake(workOrder, "WRITE_OFF", story.payment))
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({"reserve, false, , ", "checkout, true, https://shop.example/cart, de"})
    void the_page_is_requested_with_the_options_of_the_order(
            String given, boolean anyMethod, @Nullable String cancelUrl, @Nullable String locale) {
        Payment payment = new CardStory().play(given).payment;

        assertThat(CardCalls.request(payment.requireCard().calls().getFirst(), payment))
                .extracting("anyMethod", "cancelUrl", "locale")
                .containsExactly(anyMethod, cancelUrl, locale);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvFileSource(resources = "/card-decisions.csv", delimiter = '|')
    void keeps_no_detail_of_the_payer(String given, String when) {
        for (Decision decision : new CardStory().play(given).play(when).decisions) {
            if (decision.payment().card() instanceof Card card && card.snapshot() instanceof Snapshot kept) {
                assertThat(kept.payer()).isNull();
            }
        }
    }

    /** That release ignores unknown members, but fails on an unknown fact, and drops the members when it writes. */
    @ParameterizedTest(name = "{0}: {1}")
    @CsvFileSource(resources = "/card-decisions.csv", delimiter = '|')
    void a_card_payment_stays_readable_for_release_0_3_0(String given, String when) {
        if (new CardStory().play(given).play(when).payment.card() instanceof Card card && !card.offersAnyMethod()) {
            assertThat(card).extracting(Card::options, Card::processingSince).containsOnlyNulls();
            assertThat(card.facts()).doesNotContain(Card.Fact.PROCESSING, Card.Fact.REPAID_TWICE);
        }
    }

    @ParameterizedTest
    @CsvSource({"'processing, OPEN', PROCESSING", "'processing, HELD', AUTHORIZED", "'processing, BOUNCED', FAILED"})
    void a_restored_payment_has_the_published_status_and_repeats_no_event(String given, Payment.Status status) {
        var lost = new CardStory().play(given);
        var restored = new CardStory();
        lost.decisions.forEach(decision -> restored.restore(decision.events(), lost.received));

        assertThat(restored.payment.status()).isEqualTo(status);
        assertThat(restored.play("PROCESSING").eventsSince(0)).doesNotContain("PaymentProcessing");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            refunding, lost           | false
            refunding, lost, hours 24 | true
            paid, CLOSED              | true
            """)
    void inquiries_slow_down_while_an_operator_must_decide(String given, boolean slow) {
        assertThat(CardWait.awaitsOperator(new CardStory().play(given).payment)).isEqualTo(slow);
    }

    @Test
    void a_refund_fails_with_the_reason_of_the_provider() {
        var story = new CardStory().play("refunding, CAPTURED 1000 r:300:PENDING");
        Snapshot shown = story.payment
                .requireCard()
                .snapshot()
                .with(new Snapshot.Refund(
                        "re_r", null, 300, Snapshot.RefundStatus.FAILED, "lost_card", null, null, null, null));

        assertThat(CardSnapshots.on(shown, story.payment, story.accounts, story.now)
                        .events())
                .filteredOn(RefundFailed.class::isInstance)
                .extracting("providerReason")
                .containsExactly("lost_card");
    }

    @Test
    void a_call_that_returns_after_the_cancellation_publishes_no_page() {
        var story = new CardStory().play("reserve, lost, cancel");
        var late = new Outcome.Accepted(
                "cs", new Outcome.NextAction("https://pay.example/cs", story.now), Outcome.Trace.NONE);

        Decision decision = CardCalls.on(
                late, story.payment.requireCard().calls().getFirst().id(), story.payment, story.accounts);

        assertThat(decision.events()).isEmpty();
        assertThat(decision.payment()).isSameAs(story.payment);
    }

    @Test
    void the_work_order_of_a_parked_request_restores_no_payment() {
        var restored = new CardStory();
        var parked =
                new WorkOrderOpened(PaymentExamples.ORDER, PaymentExamples.ORDER, "m", "EVENT_PARKED", null, null, "");

        restored.restore(List.of(parked), new CardStory().play("free").received);

        assertThat(restored.payment.status()).isEqualTo(Payment.Status.UNSEEN);
    }

    @Test
    void a_restored_outside_refund_keeps_its_number_when_it_fails() {
        var story = new CardStory().play("refunding, lost, hours 24, resolve RETURN, CAPTURED 1000");
        story.restore(List.of(new RefundReported(PaymentExamples.ORDER, "m", "~re_r", "EUR", 300L)), List.of());

        story.play("CAPTURED 1000 r:300:FAILED");

        assertThat(story.payment.refundedAmount()).isZero();
    }
}
