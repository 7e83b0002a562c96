package dev.paysaga.account.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.paysaga.account.provider.domain.Outcome;
import dev.paysaga.account.provider.domain.ProviderCall;
import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.account.provider.domain.Snapshot.RefundStatus;
import dev.paysaga.account.provider.domain.Snapshot.Status;
import dev.paysaga.statements.Line;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;

/** What account-service relies on in every adapter. Extend it with a provider's sandbox or test account. */
public abstract class PaymentProviderContract {
    protected static final String EUR = "EUR";

    public record Callback(Map<String, String> headers, byte[] body) {}

    public record Page(String reference, String url) {}

    /** A way to pay on a page that offers any method. */
    public enum Method {
        IMMEDIATE,
        DEBIT,
        FAILING_DEBIT,
        RETURNED_DEBIT
    }

    protected abstract ProviderFactory factory();

    protected abstract ProviderFactory.Credentials credentials();

    /** Pays on the page with a card that succeeds. */
    protected abstract void pay(String url) throws Exception;

    /** Pays on the page, and gives an email address. Aborts the test if the provider has no such method. */
    protected abstract void pay(Page page, Method method) throws Exception;

    /** Lets the provider decide a debit, unless it does so by itself within the time limit. */
    protected void decide(Page page, Method method) {}

    /** Runs the action, and returns the callback that it causes. */
    protected abstract Callback callbackOf(Runnable action) throws Exception;

    protected Duration timeLimit() {
        return Duration.ofSeconds(20);
    }

    @Test
    protected void a_key_identifies_its_account_and_a_wrong_key_is_rejected() throws Exception {
        assertThat(provider().identify().accountId()).isNotBlank();
        assertThat(provider().identify().live()).isFalse();

        PaymentProvider wrong = connect(credentials().apiKey() + "0", List.of());
        assertThatThrownBy(wrong::identify)
                .hasFieldOrPropertyWithValue("kind", ProviderFailure.Kind.KEY_REJECTED)
                .hasMessageNotContaining(credentials().apiKey());
        assertThat(wrong.send(start(1000, EUR))).hasFieldOrPropertyWithValue("code", Outcome.Refused.KEY_REJECTED);
        assertThat(wrong.send(new ProviderCall.Close(
                        UUID.randomUUID(), open(start(1000, EUR)).reference())))
                .isInstanceOf(Outcome.Unknown.class);
    }

    @Test
    protected void a_repeated_start_returns_the_same_page_which_can_be_closed() throws Exception {
        ProviderCall.Start start = start(1000, EUR);
        Page page = open(start);

        assertThat(open(start)).isEqualTo(page);
        assertThat(provider().inquire(page.reference()))
                .extracting(Snapshot::status, Snapshot::total, Snapshot::currency)
                .containsExactly(Status.OPEN, 1000L, EUR);
        close(page);
        assertThat(snapshot(page, Status.CLOSED).captured()).isZero();
    }

    @Test
    protected void a_repeated_capture_or_refund_takes_effect_once() throws Exception {
        Page page = open(start(1000, EUR));
        String payment = hold(page);
        var capture = new ProviderCall.Capture(UUID.randomUUID(), payment, 700, EUR);
        var refund = new ProviderCall.Refund(UUID.randomUUID(), payment, 300, EUR, null);

        accepted(capture);
        accepted(capture);
        assertThat(snapshot(page, Status.CAPTURED).refunds())
                .as("the released rest is no refund")
                .isEmpty();
        accepted(refund);
        accepted(refund);
        provider().send(new ProviderCall.Capture(UUID.randomUUID(), payment, 300, EUR));
        provider().send(new ProviderCall.VoidHold(UUID.randomUUID(), payment));

        eventually()
                .untilAsserted(
                        () -> assertThat(provider().inquire(page.reference()).refunds())
                                .extracting(Snapshot.Refund::callId, Snapshot.Refund::amount, Snapshot.Refund::status)
                                .containsExactly(tuple(refund.id(), 300L, RefundStatus.SUCCEEDED)));
        Snapshot last = snapshot(page, Status.CAPTURED);
        assertThat(last).extracting(Snapshot::total, Snapshot::captured).containsExactly(1000L, 700L);
        assertThat(last.references().charge()).isNotNull();
        var since = ZonedDateTime.now(ZoneOffset.UTC).minusHours(1);
        eventually()
                .untilAsserted(() -> assertThat(
                                provider().transactions(EUR, since, null).lines())
                        .as("settlement matches by these ids")
                        .extracting(Line::kind, line -> line.details().reference(), Line::gross)
                        .containsSubsequence(
                                tuple(
                                        Line.Kind.REFUND,
                                        last.refunds().getFirst().id(),
                                        -300L),
                                tuple(Line.Kind.CHARGE, last.references().charge(), 700L)));
    }

    @Test
    protected void a_voided_hold_cannot_be_captured_and_the_refusal_is_replayed() throws Exception {
        Page page = open(start(1000, EUR));
        String payment = hold(page);
        accepted(new ProviderCall.VoidHold(UUID.randomUUID(), payment));
        assertThat(snapshot(page, Status.CLOSED).expired()).isFalse();

        var capture = new ProviderCall.Capture(UUID.randomUUID(), payment, 1000, EUR);
        assertThat(provider().send(capture)).hasFieldOrPropertyWithValue("replayed", false);
        assertThat(provider().send(capture)).hasFieldOrPropertyWithValue("replayed", true);
    }

    @Test
    protected void a_card_is_held_on_a_page_that_offers_any_method() throws Exception {
        Page page = open(anyMethod(1000, EUR));
        String payment = hold(page);
        Snapshot held = snapshot(page, Status.HELD);
        assertThat(held.payer())
                .extracting(Snapshot.Payer::method, Snapshot.Payer::brand, Snapshot.Payer::last4)
                .containsExactly("card", "visa", "4242");

        accepted(new ProviderCall.Capture(UUID.randomUUID(), payment, 700, EUR));

        assertThat(after(held, Status.CAPTURED))
                .extracting(Snapshot::total, Snapshot::captured)
                .containsExactly(1000L, 700L);
    }

    @Test
    protected void an_immediate_payment_is_captured_without_a_call_and_its_lines_have_the_ids_of_its_snapshot()
            throws Exception {
        Page page = open(anyMethod(1000, EUR));
        assertThat(snapshot(page, Status.OPEN).payer()).isNull();
        pay(page, Method.IMMEDIATE);
        Snapshot paid = snapshot(page, Status.CAPTURED);
        assertThat(paid.captured()).isEqualTo(1000);
        assertThat(paid.payer().email()).contains("@");

        var refund =
                new ProviderCall.Refund(UUID.randomUUID(), paid.references().payment(), 300, EUR, null);
        String refundId = accepted(refund).reference();

        assertThat(after(paid, Status.CAPTURED).refunds())
                .extracting(Snapshot.Refund::id, Snapshot.Refund::callId)
                .containsExactly(tuple(refundId, refund.id()));
        awaitLines(paid.references().charge(), 1000L);
        awaitLines(refundId, -300L);
    }

    @Test
    protected void a_debit_is_processing_until_it_succeeds_and_its_page_cannot_be_closed() throws Exception {
        Page page = open(anyMethod(1000, EUR));
        pay(page, Method.DEBIT);
        Snapshot processing = snapshot(page, Status.PROCESSING);
        assertThat(processing.captured()).isZero();
        assertThat(processing.payer().last4()).hasSize(4);

        assertThat(provider().send(new ProviderCall.Close(UUID.randomUUID(), page.reference())))
                .isInstanceOf(Outcome.Refused.class);
        decide(page, Method.DEBIT);

        Snapshot paid = after(processing, Status.CAPTURED);
        assertThat(paid.captured()).isEqualTo(1000);
        awaitLines(paid.references().charge(), 1000L);
        eventually()
                .untilAsserted(() -> assertThat(changes(Instant.now().minusSeconds(1200)))
                        .anyMatch(hint -> hint.reached() == Status.CAPTURED
                                && hint.references().contains(page.reference())));
    }

    @Test
    protected void a_failed_debit_is_closed_and_a_line_of_its_charge_takes_back_the_pending_credit() throws Exception {
        Page page = open(anyMethod(1000, EUR));
        pay(page, Method.FAILING_DEBIT);
        Snapshot processing = snapshot(page, Status.PROCESSING);
        decide(page, Method.FAILING_DEBIT);

        Snapshot failed = after(processing, Status.CLOSED);

        assertThat(failed.declineCode()).isNotNull();
        assertThat(failed.expired()).isFalse();
        assertThat(failed.payer())
                .as("it tells a failed debit from an expired page")
                .isNotNull();
        assertThat(failed.references().charge())
                .isEqualTo(processing.references().charge());
        awaitLines(failed.references().charge(), -1000L, 1000L);
    }

    @Test
    protected void a_returned_debit_stays_captured_and_its_dispute_is_shown() throws Exception {
        Page page = open(anyMethod(1000, EUR));
        pay(page, Method.RETURNED_DEBIT);
        decide(page, Method.RETURNED_DEBIT);

        eventually()
                .untilAsserted(
                        () -> assertThat(provider().inquire(page.reference()).disputes())
                                .extracting(Snapshot.Dispute::withdrawn)
                                .containsExactly(1000L));
        assertThat(snapshot(page, Status.CAPTURED).captured()).isEqualTo(1000);
    }

    @Test
    protected void an_amount_below_the_minimum_is_not_supported() {
        assertThat(provider().send(start(1, EUR)))
                .hasFieldOrPropertyWithValue("code", Outcome.Refused.AMOUNT_NOT_SUPPORTED);
    }

    @Test
    protected void an_unknown_payment_is_a_failure_and_not_closed() {
        String unknown = open(start(1000, EUR)).reference() + "0";
        assertThatThrownBy(() -> provider().inquire(unknown))
                .hasFieldOrPropertyWithValue("kind", ProviderFailure.Kind.UNAVAILABLE);
    }

    @Test
    protected void changes_name_a_closed_page() {
        Page page = open(start(1000, EUR));
        close(page);
        eventually()
                .untilAsserted(() -> assertThat(changes(Instant.now().minusSeconds(600)))
                        .anyMatch(hint -> hint.references().contains(page.reference())));
    }

    @Test
    protected void pages_are_listed_by_their_time_with_their_order() throws Exception {
        ProviderCall.Start start = start(1000, EUR);
        var page = new PaymentProvider.OrderPage(open(start).reference(), start.orderId(), start.orderNo(), null, null);
        Instant before = Instant.now().minusSeconds(600);
        Instant after = Instant.now().plusSeconds(600);

        assertThat(provider().pages(before, after, null).pages()).contains(page);
        assertThat(provider().pages(before.minusSeconds(600), before, null).pages())
                .doesNotContain(page);
        assertThat(provider().pages(after, after.plusSeconds(600), null).pages())
                .isEmpty();
    }

    @Test
    protected void only_an_unchanged_callback_with_a_known_secret_gives_a_hint() throws Exception {
        Page page = open(start(1000, EUR));
        Callback callback = callbackOf(() -> close(page));
        Function<String, String> header = callback.headers()::get;
        String secret = credentials().webhookSecrets().getFirst();
        byte[] changed = callback.body().clone();
        changed[changed.length / 2] ^= 1;

        assertThat(connect(credentials().apiKey(), List.of(secret + "0", secret))
                        .verify(header, callback.body()))
                .anyMatch(hint -> hint.references().contains(page.reference()));
        assertThatThrownBy(() -> provider().verify(header, changed)).isInstanceOf(InvalidCallback.class);
        for (List<String> others : List.of(List.of(secret + "0"), List.<String>of())) {
            assertThatThrownBy(() -> connect(credentials().apiKey(), others).verify(header, callback.body()))
                    .isInstanceOf(InvalidCallback.class);
        }
    }

    protected final PaymentProvider provider() {
        return factory().connect(credentials(), () -> {});
    }

    private PaymentProvider connect(String apiKey, List<String> secrets) {
        return factory().connect(new ProviderFactory.Credentials(apiKey, secrets), () -> {});
    }

    public static ProviderCall.Start start(long amount, String currency) {
        return new ProviderCall.Start(
                UUID.randomUUID(),
                UUID.randomUUID(),
                amount,
                currency,
                "Tea & 茶 <1>",
                "https://shop.example/thé?a=1&b=2",
                false,
                null,
                null,
                null,
                null,
                null);
    }

    public static ProviderCall.Start anyMethod(long amount, String currency) {
        return new ProviderCall.Start(
                UUID.randomUUID(),
                UUID.randomUUID(),
                amount,
                currency,
                "Order 1",
                "https://shop.example/done",
                true,
                "https://shop.example/basket",
                "en-GB",
                null,
                null,
                null);
    }

    protected final Page open(ProviderCall.Start start) {
        Outcome.Accepted accepted = accepted(start);
        return new Page(accepted.reference(), accepted.nextAction().url());
    }

    /** Pays, and returns the payment's reference. */
    protected final String hold(Page page) throws Exception {
        pay(page.url());
        Snapshot held = snapshot(page, Status.HELD);
        assertThat(held.captureBefore()).isInTheFuture();
        return held.references().payment();
    }

    private void close(Page page) {
        accepted(new ProviderCall.Close(UUID.randomUUID(), page.reference()));
    }

    protected final Outcome.Accepted accepted(ProviderCall call) {
        Outcome outcome = provider().send(call);
        assertThat(outcome).isInstanceOf(Outcome.Accepted.class);
        return (Outcome.Accepted) outcome;
    }

    protected final Snapshot snapshot(Page page, Status status) {
        return eventually().until(() -> provider().inquire(page.reference()), snapshot -> snapshot.status() == status);
    }

    /** Inquires with an earlier snapshot, which must not change the result. */
    protected final Snapshot after(Snapshot earlier, Status status) {
        String page = earlier.references().page();
        return eventually()
                .until(
                        () -> List.of(
                                provider().inquire(page, earlier), provider().inquire(page)),
                        both -> both.getFirst().status() == status
                                && both.getFirst().equals(both.getLast()))
                .getFirst();
    }

    /** @param gross newest first */
    private void awaitLines(String reference, Long... gross) {
        var since = ZonedDateTime.now(ZoneOffset.UTC).minusHours(1);
        eventually()
                .untilAsserted(() -> assertThat(
                                provider().transactions(EUR, since, null).lines())
                        .filteredOn(line -> reference.equals(line.details().reference()))
                        .extracting(Line::gross)
                        .containsExactly(gross));
    }

    protected final List<Hint> changes(Instant since) throws ProviderFailure {
        var hints = new ArrayList<Hint>();
        String next = null;
        do {
            PaymentProvider.HintPage page = provider().changes(since, next);
            hints.addAll(page.hints());
            next = page.next();
        } while (next != null);
        return hints;
    }

    protected final ConditionFactory eventually() {
        return await().atMost(timeLimit()).pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(1));
    }
}
