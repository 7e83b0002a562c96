package dev.paysaga.order.domain;

import dev.paysaga.events.CaptureFailed;
import dev.paysaga.events.OrderLine;
import dev.paysaga.events.PaymentActionRequired;
import dev.paysaga.events.PaymentAuthorized;
import dev.paysaga.events.PaymentBalanceChanged;
import dev.paysaga.events.PaymentCaptured;
import dev.paysaga.events.PaymentDeclined;
import dev.paysaga.events.PaymentDisputed;
import dev.paysaga.events.PaymentProcessing;
import dev.paysaga.events.PaymentReviewed;
import dev.paysaga.events.PaymentVoided;
import dev.paysaga.events.PendingRefund;
import dev.paysaga.events.RefundCompleted;
import dev.paysaga.events.RefundFailed;
import dev.paysaga.events.RefundReported;
import dev.paysaga.events.RestockLine;
import dev.paysaga.events.StockCommitted;
import dev.paysaga.events.StockRejected;
import dev.paysaga.events.StockReleased;
import dev.paysaga.events.StockReserved;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.avro.specific.SpecificRecord;

/** Card orders for tests: 2 tea at 300 and a cup at 400. The capture C1 is for one tea and the cup. */
final class CardOrders {

    static final UUID ID = new UUID(0x7000, 1);
    static final String SHOP = "tea-house";
    static final Instant EXPIRY = Instant.parse("2026-12-08T12:00:00Z");
    static final List<OrderLine> LINES = List.of(new OrderLine("tea", 2L, 300L), new OrderLine("cup", 1L, 400L));

    private CardOrders() {}

    static Terms terms(String capture, List<OrderLine> lines) {
        return terms(new CardTerms("CARD", "https://shop.example/done", capture, null), lines);
    }

    private static Terms terms(CardTerms payment, List<OrderLine> lines) {
        return new Terms(SHOP, "T-1", "", "EUR", Terms.total(lines), lines, null, payment, Map.of("cart", "c-42"));
    }

    /** The order after these steps, which are separated by commas. */
    static Order after(String capture, String steps) {
        return after(terms(capture, LINES), steps);
    }

    /** As {@link #after}, with the method CHECKOUT. */
    static Order checkout(String steps) {
        var payment = new CardTerms(
                "CHECKOUT", "https://shop.example/done", "AUTOMATIC", null, "https://shop.example/", "nl", null);
        return after(terms(payment, LINES), steps);
    }

    private static Order after(Terms terms, String steps) {
        Order order = Reactions.place(ID, terms).order();
        for (String step : steps.isEmpty() ? new String[0] : steps.split(", ")) {
            order = ((Outcome.Accepted) apply(step, order)).decision().order();
        }
        return order;
    }

    static Outcome apply(String step, Order now) {
        String[] words = step.split(" ");
        return switch (words[0]) {
            case "cancel" -> Reactions.cancel(now);
            case "capture" ->
                CardReactions.capture(
                        new CaptureTerms(
                                words[1],
                                words.length > 2
                                        ? List.of()
                                        : List.of(
                                                new CaptureTerms.Part("tea", null, 1L, null),
                                                new CaptureTerms.Part("cup", null, null, null))),
                        now);
            case "refund" ->
                RefundReactions.request(
                        new RefundTerms(
                                words[1],
                                Long.parseLong(words[2]),
                                null,
                                words.length > 3 ? List.of(new RestockLine("tea", Long.valueOf(words[3]))) : List.of()),
                        now);
            case "conditional" ->
                RefundReactions.request(
                        new RefundTerms("C", Long.parseLong(words[1]), null, List.of()), Long.valueOf(words[2]), now);
            case "time-out" -> new Outcome.Accepted(Reactions.timeOut(now));
            case "stuck" -> new Outcome.Accepted(Reactions.stuck(now, EXPIRY));
            case "resend" -> new Outcome.Accepted(Reactions.resend(now));
            default ->
                new Outcome.Accepted(Reactions.on(event(words, now.terms().amount()), now));
        };
    }

    private static PaymentBalanceChanged balance(
            long taken, long elsewhere, long promised, List<PendingRefund> pending, int version) {
        return new PaymentBalanceChanged(ID, SHOP, "EUR", taken, 0L, elsewhere, promised, 0L, pending, version);
    }

    private static SpecificRecord event(String[] words, long total) {
        return switch (words[0]) {
            case "StockReserved" -> new StockReserved(ID, SHOP, "", "EUR", total, LINES);
            case "StockRejected" -> new StockRejected(ID, SHOP, "OUT_OF_STOCK", "tea");
            case "StockCommitted" -> new StockCommitted(ID, SHOP);
            case "StockReleased" ->
                new StockReleased(ID, SHOP, "RELEASED", words.length > 1 ? "PAYMENT_DECLINED" : "ORDER_CANCELED");
            case "PaymentActionRequired" ->
                new PaymentActionRequired(ID, SHOP, "EUR", total, "https://pay.example/" + words[1], "a", "cs_1");
            case "PaymentProcessing" -> new PaymentProcessing(ID, SHOP, "EUR", words.length > 1 ? total + 1 : total);
            case "PaymentFailed" -> new PaymentDeclined(ID, SHOP, "PAYMENT_FAILED");
            case "PaymentAuthorized" -> new PaymentAuthorized(ID, SHOP, "EUR", total, EXPIRY);
            case "PaymentDeclined" -> new PaymentDeclined(ID, SHOP, "AUTHORIZATION_CANCELED");
            case "PaymentCaptured" ->
                new PaymentCaptured(ID, SHOP, words.length > 2 ? words[2] : "EUR", Long.valueOf(words[1]));
            case "PaymentVoided" -> new PaymentVoided(ID, SHOP, "VOIDED");
            case "PaymentDisputed" -> new PaymentDisputed(ID, SHOP, "du_1", "won", "EUR", total, 0L, null, 1);
            case "PaymentReviewed" -> new PaymentReviewed(ID, SHOP, "prv_1", words[1], null, Integer.valueOf(words[2]));
            case "dispute" ->
                new PaymentDisputed(
                        ID,
                        SHOP,
                        "du_1",
                        words[1],
                        "EUR",
                        total,
                        Long.valueOf(words[2]),
                        EXPIRY,
                        Integer.valueOf(words[3]),
                        words.length > 4 ? Boolean.valueOf(words[4].equals("open")) : null);
            case "PaymentBalanceChanged" ->
                balance(0, 0, 0, List.of(new PendingRefund(words[1], Long.valueOf(words[2]))), 1);
            case "taken" -> balance(Long.parseLong(words[1]), 0, 0, List.of(), 1);
            case "promised" -> balance(0, 0, Long.parseLong(words[1]), List.of(), 2);
            case "paidElsewhere" -> balance(0, Long.parseLong(words[1]), Long.parseLong(words[1]), List.of(), 3);
            case "CaptureFailed" -> new CaptureFailed(ID, SHOP, words[1], "card_declined");
            case "RefundReported" -> new RefundReported(ID, SHOP, words[1], "EUR", Long.valueOf(words[2]));
            case "RefundCompleted" -> new RefundCompleted(ID, SHOP, words[1], "EUR", Long.valueOf(words[2]), List.of());
            case "RefundFailed" ->
                new RefundFailed(
                        ID,
                        SHOP,
                        words[1],
                        "EUR",
                        Long.valueOf(words[2]),
                        "PROVIDER_REFUSED",
                        words.length > 3 ? words[3] : null);
            default -> throw new IllegalArgumentException(words[0]);
        };
    }
}
