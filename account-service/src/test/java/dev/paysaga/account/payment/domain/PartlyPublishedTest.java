package dev.paysaga.account.payment.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.account.recovery.CommitOrder;
import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import dev.paysaga.events.PaymentBalanceChanged;
import dev.paysaga.events.PaymentSaga;
import dev.paysaga.events.RefundCompleted;
import dev.paysaga.events.RefundRequested;
import dev.paysaga.events.ResolveWorkOrder;
import dev.paysaga.events.WorkOrderResolved;
import dev.paysaga.saga.recovery.LostHistory;
import dev.paysaga.saga.recovery.PublishedEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

/** A database can lose a decision about a card payment of which Kafka has only some events, because they go to different topics. */
class PartlyPublishedTest {

    private static final PaymentSaga CATALOG = new PaymentSaga();

    @ParameterizedTest(name = "{0}: {1}")
    @CsvFileSource(resources = "/card-decisions.csv", delimiter = '|')
    void any_part_of_a_decision_restores_its_money(String given, String when) {
        var lost = new CardStory().play(given).play(when);
        for (int kept = 0; kept < lost.decisions.size(); kept++) {
            Decision last = lost.decisions.get(kept);
            if (last.payment().card() != null && lost.lastReported.get(last) instanceof Snapshot shown) {
                for (List<SpecificRecord> part : parts(last.events())) {
                    check(lost, kept, lost.causes.get(last), part, shown);
                    if (lost.commands.containsKey(last)) {
                        check(lost, kept, lost.commands.get(last), part, shown); // through Kafka instead of HTTP
                    }
                }
            }
        }
    }

    private static void check(
            CardStory lost, int kept, @Nullable SpecificRecord cause, List<SpecificRecord> part, Snapshot shown) {
        CardStory whole = upTo(kept + 1, lost);
        CardStory restored = upTo(kept, lost);
        ResolveWorkOrder command = lost.commands.get(lost.decisions.get(kept));
        boolean paidOut = command != null && command.getAction().equals("PAY_OUT");
        boolean resolved = part.stream().anyMatch(WorkOrderResolved.class::isInstance);
        List<SpecificRecord> unprocessed = Stream.ofNullable(cause).toList();
        if (paidOut
                && cause == null
                && resolved
                && part.size() == 1
                && restored.payment.debts().owed().size() > 1) {
            // Nothing tells which refunds were paid, so staff are asked, and every retry waits.
            restored.restore(part, unprocessed);
            inquire(restored, shown);
            assertThat(openAmounts(restored)).containsExactly("REFUND_UNCLEAR 500");
            assertThat(restored.workOrders.values())
                    .filteredOn(AccountWorkOrder::isOpen)
                    .allMatch(open -> open.detail().contains("has sent less than 5.00 EUR for it in total"));
            restored.play("refund retry 200");
            inquire(restored, shown);
            assertThat(restored.sendable()).isEmpty();
            return;
        }

        if (restored.restore(cause, part, unprocessed).isEmpty() && command == null) {
            unprocessed.forEach(restored::receive);
        }
        var only = part.stream().map(PaymentExamples::describe).toList();
        inquire(restored, shown);
        inquire(whole, shown);
        if (!paidOut && !money(restored).equals(money(whole))) {
            // Postings wait while the provider's state does not fit, and staff decide again.
            assertThat(openAmounts(restored)).as("only %s", only).containsExactly("PROVIDER_MISMATCH 1000");
            return;
        }
        assertThat(money(restored)).as("only %s", only).isEqualTo(money(whole));
        if (paidOut) {
            assertThat(restored.openWorkOrders()).as("only %s", only).isEqualTo(whole.openWorkOrders());
            assertThat(restored.payment.debts().owed())
                    .isEqualTo(whole.payment.debts().owed());
            assertThat(resolved || restored.eventsSince(kept).startsWith("Balance, WorkOrderResolved PAY_OUT"))
                    .as("the resolution is published")
                    .isTrue();
        }
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvFileSource(resources = "/card-decisions.csv", delimiter = '|')
    void a_pay_out_is_restored_without_any_event_about_work_orders_also_a_second_time(String given, String when) {
        var lost = new CardStory().play(given).play(when);
        for (int kept = 0; kept < lost.decisions.size(); kept++) {
            CardStory restored = upTo(kept, lost);
            CardStory again = upTo(kept, lost);
            for (List<SpecificRecord> published : without(WorkOrderResolved.class, kept, lost)) {
                int before = restored.decisions.size();
                restored.restore(published, lost.received);
                List<SpecificRecord> announced = restored.decisions.stream()
                        .skip(before)
                        .flatMap(decision -> decision.events().stream())
                        .toList();
                again.restore(announced.isEmpty() ? published : announced, lost.received);
            }

            for (CardStory story : List.of(restored, again)) {
                if (finish(story, lost)) {
                    assertThat(money(story)).as("%d decisions kept", kept).isEqualTo(money(lost));
                    assertThat(openAmounts(story)).as("%d decisions kept", kept).isEqualTo(openAmounts(lost));
                    assertThat(story.payment.debts().owed())
                            .isEqualTo(lost.payment.debts().owed());
                }
            }
        }
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            refunding, refused, CAPTURED 1000                                | resolve PAY_OUT
            refunding, CAPTURED 1000 r:300:PENDING, CAPTURED 1000 r:300:FAILED | resolve PAY_OUT
            """)
    void a_retry_waits_for_staff_if_kafka_has_a_pay_out_and_not_the_failure_before_it(String given, String when) {
        var lost = new CardStory().play(given).play(when);
        int paid = new CardStory().play("refunding").decisions.size();
        CardStory restored = upTo(paid, lost);
        without(PaymentBalanceChanged.class, paid, lost).forEach(published -> restored.restore(published, List.of()));

        restored.play("CAPTURED 1000 r:300:FAILED, refund s 300, CAPTURED 1000 r:300:FAILED");

        assertThat(restored.sendable()).isEmpty();
        assertThat(openAmounts(restored)).containsExactly("REFUND_UNCLEAR 300");
        restored.play(
                "resolve RETRY r, resolve RETRY r, CAPTURED 1000 r:300:FAILED, hours 0, CAPTURED 1000 r:300:FAILED");
        assertThat(money(restored)).isEqualTo(List.of("700", 300L, false));
        assertThat(restored.openWorkOrders()).isEmpty();
    }

    @Test
    void a_request_is_processed_again_if_its_balance_restores_an_earlier_pay_out() {
        var lost = new CardStory().play("refunding, refused, CAPTURED 1000");
        CardStory restored = upTo(lost.decisions.size(), lost);
        Decision later = lost.play("resolve PAY_OUT, refund s 200").decisions.getLast();
        List<SpecificRecord> balance = later.events().subList(0, 1);
        int before = restored.decisions.size();

        assertThat(restored.restore(lost.causes.get(later), balance, List.of())).isEmpty();
        assertThat(restored.payment.balance().paidElsewhere()).isEqualTo(300);
        assertThat(restored.eventsSince(before)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # paid | resolution first | a later decision that is restored first
            0      | false            | -
            0      | true             | -
            1      | false            | -
            1      | true             | -
            0      | false            | CAPTURED 1000 out:200:SUCCEEDED
            1      | false            | CAPTURED 1000 out:200:SUCCEEDED
            """)
    void a_pay_out_is_restored_once_beside_an_equal_suspension_of_release_0_4_0(
            int paid, boolean resolutionFirst, String later) {
        CardStory lost = equalSuspensions();
        CardStory restored = upTo(lost.decisions.size(), lost);
        List<SpecificRecord> events = payOut(paid, lost);
        int before = lost.decisions.size();

        lost.play(later).decisions.stream().skip(before).forEach(first -> restored.restore(first.events(), List.of()));
        restored.restore(resolutionFirst ? events.reversed() : events, List.of());
        restored.play(later);

        assertThat(restored.payment.balance().paidElsewhere()).isEqualTo(500);
        assertThat(restored.balances()).isEqualTo(lost.balances());
        assertThat(restored.openWorkOrders()).hasSize(1).isEqualTo(lost.openWorkOrders());
    }

    @ParameterizedTest
    @CsvSource({"0, 200", "1, 200", "0, 500", "1, 500"})
    void a_later_balance_alone_does_not_double_the_pay_out_of_an_equal_suspension(int paid, long refunded) {
        CardStory lost = equalSuspensions();
        CardStory restored = upTo(lost.decisions.size(), lost);
        List<SpecificRecord> events = payOut(paid, lost);
        String later = "CAPTURED 1000 out:" + refunded + ":SUCCEEDED";
        List<SpecificRecord> balance = lost.play(later).decisions.getLast().events().stream()
                .filter(PaymentBalanceChanged.class::isInstance)
                .toList();

        inCommitOrder(List.of(balance, events)).forEach(decision -> restored.restore(decision, List.of()));
        restored.play(later);

        assertThat(balance).hasSize(1);
        assertThat(restored.payment.balance().paidElsewhere()).isEqualTo(500);
        assertThat(restored.balances()).isEqualTo(lost.balances());
        assertThat(restored.openWorkOrders()).isEqualTo(lost.openWorkOrders());
    }

    @Test
    void two_pay_outs_of_equal_suspensions_are_restored_although_the_second_has_no_balance_and_comes_first() {
        CardStory lost = equalSuspensions();
        CardStory restored = upTo(lost.decisions.size(), lost);
        List<SpecificRecord> first = payOut(0, lost);
        List<SpecificRecord> second = payOut(0, lost).stream()
                .filter(WorkOrderResolved.class::isInstance)
                .toList();

        restored.restore(second, List.of());
        restored.restore(first, List.of());

        assertThat(restored.payment.balance().paidElsewhere()).isEqualTo(1000);
        assertThat(restored.openWorkOrders()).isEmpty();
    }

    /** @param decisions by the start of their transactions */
    private static List<List<SpecificRecord>> inCommitOrder(List<List<SpecificRecord>> decisions) {
        var published = new ArrayList<PublishedEvent>();
        for (int start = 0; start < decisions.size(); start++) {
            UUID cause = UUID.randomUUID();
            for (SpecificRecord event : decisions.get(start)) {
                published.add(new PublishedEvent(UUID.randomUUID(), cause, Instant.ofEpochSecond(start), event));
            }
        }
        LostHistory history = CommitOrder.of(new LostHistory("order", published, Map.of()));
        return history.published().stream().map(history::decision).distinct().toList();
    }

    private static CardStory equalSuspensions() {
        var story = new CardStory().play("unrefundable");
        var split = new CardChange(story.payment, story.accounts);
        UnwantedCards.replaceSuspended(500, split);
        UnwantedCards.suspend(500, split);
        story.apply(split.decision());
        return story;
    }

    /** @param index among the open work orders */
    private static List<SpecificRecord> payOut(int index, CardStory story) {
        AccountWorkOrder open = Objects.requireNonNull(
                story.workOrders.get(story.openWorkOrders().get(index)));
        story.apply(WorkOrderReactions.resolve(
                PaymentExamples.resolve(open, "PAY_OUT", null, null), open, story.payment, story.accounts));
        return story.decisions.getLast().events();
    }

    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void a_pay_out_is_restored_after_the_next_debt(boolean withItsBalance, boolean withTheNextBalance) {
        var lost = new CardStory()
                .play("refunding, refund s 200, CAPTURED 1000 r:300:PENDING s:200:PENDING")
                .play("CAPTURED 1000 r:300:FAILED s:200:PENDING");
        CardStory restored = upTo(lost.decisions.size(), lost);
        Decision payOut = lost.play("resolve PAY_OUT").decisions.getLast();
        Decision failure =
                lost.play("CAPTURED 1000 r:300:FAILED s:200:FAILED").decisions.getLast();

        restored.restore(withTheNextBalance ? failure.events() : aboutWorkOrders(failure), List.of());
        restored.restore(withItsBalance ? payOut.events() : aboutWorkOrders(payOut), List.of());
        restored.play("CAPTURED 1000 r:300:FAILED s:200:FAILED");

        assertThat(money(restored)).isEqualTo(money(lost));
        assertThat(openAmounts(restored)).containsExactly("REFUND_OWED 200");
        assertThat(restored.payment.debts().owed()).isEqualTo(Map.of("s", 200L));
    }

    @Test
    void a_restored_refund_repeats_its_held_units_as_held() {
        var lost = new CardStory().play("paid");
        CardStory restored = upTo(lost.decisions.size(), lost);
        var request = new RefundRequested(
                PaymentExamples.ORDER, "m", "r", "EUR", 300L, null, PaymentExamples.ONE_TEA, null, null, null, true);
        var completed =
                new RefundCompleted(PaymentExamples.ORDER, "m", "r", "EUR", 300L, PaymentExamples.ONE_TEA, true);
        lost.receive(request);
        assertThat(lost.play("CAPTURED 1000 r:300:SUCCEEDED")
                        .decisions
                        .getLast()
                        .events())
                .contains(completed);

        restored.restore(List.of(completed), List.of(request));

        assertThat(PaymentEvents.answer(restored.payment.refund("r").orElseThrow(), restored.payment))
                .isEqualTo(completed);
    }

    private static List<SpecificRecord> aboutWorkOrders(Decision decision) {
        return decision.events().stream()
                .filter(event -> topic(event).equals(CATALOG.topicOf(WorkOrderResolved.class)))
                .toList();
    }

    /** The events of each lost decision, without the topic of this type. */
    private static List<List<SpecificRecord>> without(Class<?> type, int kept, CardStory lost) {
        return lost.decisions.stream()
                .skip(kept)
                .map(decision -> decision.events().stream()
                        .filter(event -> !topic(event).equals(CATALOG.topicOf(type)))
                        .toList())
                .toList();
    }

    /** @return whether staff have paid anything */
    private static boolean finish(CardStory restored, CardStory lost) {
        long paid = lost.payment.balance().paidElsewhere();
        assertThat(restored.payment.balance().paidElsewhere()).isEqualTo(paid);
        if (paid > 0) {
            lost.received.forEach(restored::receive);
            inquire(restored, Objects.requireNonNull(lost.payment.requireCard().snapshot()));
        }
        return paid > 0;
    }

    private static CardStory upTo(int decisions, CardStory all) {
        var story = new CardStory();
        all.decisions.subList(0, decisions).forEach(story::apply);
        story.accounts =
                all.decisions.get(Math.min(decisions, all.decisions.size() - 1)).accounts();
        story.now = all.now;
        return story;
    }

    private static void inquire(CardStory story, Snapshot shown) {
        story.apply(CardSnapshots.on(shown, story.payment, story.accounts, story.now));
    }

    private static List<Object> money(CardStory story) {
        return List.of(
                story.balances(),
                story.payment.balance().paidElsewhere(),
                story.sendable().contains("REFUND"));
    }

    private static List<String> openAmounts(CardStory story) {
        return story.workOrders.values().stream()
                .filter(AccountWorkOrder::isOpen)
                .map(open -> open.kind() + " "
                        + (open.subject() == null ? null : open.subject().amount()))
                .toList();
    }

    /** Each topic has the first few of its events. Never all events, and never none. */
    private static List<List<SpecificRecord>> parts(List<SpecificRecord> events) {
        List<List<SpecificRecord>> parts = List.of(List.of());
        for (SpecificRecord event : events) {
            List<SpecificRecord> before = events.subList(0, events.indexOf(event)).stream()
                    .filter(other -> topic(other).equals(topic(event)))
                    .toList();
            var more = new ArrayList<>(parts);
            parts.stream()
                    .filter(part -> part.containsAll(before))
                    .forEach(part -> more.add(
                            Stream.concat(part.stream(), Stream.of(event)).toList()));
            parts = more;
        }
        return parts.stream()
                .filter(part -> !part.isEmpty() && part.size() < events.size())
                .toList();
    }

    private static String topic(SpecificRecord event) {
        return CATALOG.topicOf(event.getClass());
    }
}
