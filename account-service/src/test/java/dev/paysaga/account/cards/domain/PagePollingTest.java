package dev.paysaga.account.cards.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.account.cards.CardProperties;
import dev.paysaga.account.payment.domain.CardCalls;
import dev.paysaga.account.payment.domain.CardReactions;
import dev.paysaga.account.payment.domain.CardSnapshots;
import dev.paysaga.account.payment.domain.Payment;
import dev.paysaga.account.payment.domain.PaymentAccounts;
import dev.paysaga.account.payment.domain.PaymentExamples;
import dev.paysaga.account.payment.domain.policy.CardContext;
import dev.paysaga.account.provider.domain.Outcome;
import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.events.OrderPayment;
import dev.paysaga.events.StockReserved;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.mock.env.MockEnvironment;

class PagePollingTest {
    private static final Instant START = PaymentExamples.NOW;
    private static final Duration GRACE = Duration.ofSeconds(90);
    private static final CardProperties DEFAULTS =
            Binder.get(new MockEnvironment()).bindOrCreate("account.cards", CardProperties.class);

    @ParameterizedTest
    @CsvSource(textBlock = """
            # timeoutSeconds, deadline, most inquiries
            60,               60,       2
            ,                 1800,     31
            3601,             3601,     35
            82800,            82800,    130
            """)
    void an_abandoned_page_costs_few_inquiries_and_one_falls_between_deadline_and_cancellation(
            @Nullable Long timeoutSeconds, long deadlineSeconds, int most) {
        Payment payment = openPage(timeoutSeconds);
        Instant deadline = START.plusSeconds(deadlineSeconds);
        var inquiries = new ArrayList<Instant>();

        for (Instant at = START; !at.isAfter(deadline); ) {
            at = at.plus(DEFAULTS.pause(payment, 0, at));
            inquiries.add(at);
        }

        assertThat(inquiries.size()).isLessThanOrEqualTo(most);
        assertThat(inquiries.getFirst()).isEqualTo(START.plusSeconds(60));
        assertThat(inquiries.getLast()).isBefore(deadline.plus(GRACE));
    }

    @ParameterizedTest
    @CsvSource({"0, 6", "12, 6", "20, 10", "48, 24", "500, 24"})
    void the_pause_of_a_processing_payment_grows_with_its_age(long ageInHours, long pauseInHours) {
        var references = new Snapshot.References("cs", "pi", null, null);
        var shown = Snapshot.unpaid(Snapshot.Status.PROCESSING, "EUR", 1000, references);
        Payment payment = CardSnapshots.on(shown, openPage(null), PaymentAccounts.NONE, START)
                .payment();

        assertThat(DEFAULTS.pause(payment, 0, START.plus(Duration.ofHours(ageInHours))))
                .hasHours(pauseInHours);
    }

    private static Payment openPage(@Nullable Long timeoutSeconds) {
        var accounts = new PaymentAccounts(null, PaymentExamples.merchantAccount("OPEN"));
        var terms = new OrderPayment("CARD", "https://shop.example/done", null, timeoutSeconds);
        UUID order = PaymentExamples.ORDER;
        Payment created = CardReactions.on(
                        new StockReserved(order, "m", "", "EUR", 1000L, List.of(), terms, "T-1"),
                        Payment.unseen(order),
                        accounts,
                        new CardContext(new UUID(0, 7), START))
                .payment();
        var page =
                new Outcome.Accepted("cs", new Outcome.NextAction("https://pay.example/cs", START), Outcome.Trace.NONE);
        return CardCalls.on(page, created.requireCard().calls().getFirst().id(), created, accounts)
                .payment();
    }
}
