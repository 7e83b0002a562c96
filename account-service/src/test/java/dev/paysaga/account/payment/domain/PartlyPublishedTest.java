package dev.paysaga.account.payment.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.account.domain.provider.Snapshot;
import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import dev.paysaga.events.PaymentSaga;
import dev.paysaga.events.ResolveWorkOrder;
import dev.paysaga.events.WorkOrderResolved;
import dev.paysaga.saga.ImpossibleTransition;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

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
            // Nothing tells which refunds were paid, so staff are told to decide again.
            assertThatThrownBy(() -> restored.restore(part, unprocessed)).isInstanceOf(ImpossibleTransition.class);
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
    void what_staff_have_paid_is_restored_without_any_event_about_work_orders(String given, String when) {
        var lost = new CardStory().play(given).play(when);
        if (!(lost.payment.card() instanceof Card card && card.snapshot() instanceof Snapshot shown)) {
            return;
        }
        String missing = CATALOG.topicOf(WorkOrderResolved.class);
        inquire(lost, shown);
        for (int kept = 0; kept < lost.decisions.size(); kept++) {
            CardStory restored = upTo(kept, lost);
            for (Decision decision : lost.decisions.subList(kept, lost.decisions.size())) {
                restored.restore(
                        decision.events().stream()
                                .filter(event -> !topic(event).equals(missing))
                                .toList(),
                        lost.received);
            }

            assertThat(restored.payment.balance().paidElsewhere())
                    .as("%d decisions kept", kept)
                    .isEqualTo(lost.payment.balance().paidElsewhere());
            if (lost.payment.balance().paidElsewhere() > 0) {
                lost.received.forEach(restored::receive);
                inquire(restored, shown);
                assertThat(money(restored)).as("%d decisions kept", kept).isEqualTo(money(lost));
                assertThat(openAmounts(restored)).as("%d decisions kept", kept).isEqualTo(openAmounts(lost));
            }
        }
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
