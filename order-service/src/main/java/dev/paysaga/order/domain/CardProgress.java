package dev.paysaga.order.domain;

import dev.paysaga.events.OrderLine;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What an order knows about its card payment. Always {@link #NONE} for a wallet order.
 *
 * @param actionUrl the provider's payment page; null unless the order waits for the payer
 * @param captureBefore when the authorization expires; null if that is not known
 * @param captures in the order of their requests
 * @param capturedAmount in minor units; null until the order is confirmed
 * @param processing whether the order waits for a processing payment, which can take days: in PROCESSING, and maybe in CANCELING
 * @param instructions null unless the order is PROCESSING and its payer has to act
 */
public record CardProgress(
        @Nullable String actionUrl,
        @Nullable Instant captureBefore,
        List<Capture> captures,
        @Nullable Long capturedAmount,
        boolean processing,
        @Nullable Instructions instructions) {

    /** The provider's page with a voucher to pay or a bank account to verify. */
    public record Instructions(String url, Instant expiresAt) {}

    public static final CardProgress NONE = new CardProgress(null, null, List.of(), null);

    /** The reason why a processing payment was declined. */
    static final String PAYMENT_FAILED = "PAYMENT_FAILED";

    /** The provider captured another amount than the open capture requested, for example through its dashboard. */
    private static final String CAPTURED_ELSEWHERE = "CAPTURED_ELSEWHERE";

    public CardProgress {
        captures = List.copyOf(captures);
    }

    /** Without a processing payment. */
    public CardProgress(
            @Nullable String actionUrl,
            @Nullable Instant captureBefore,
            List<Capture> captures,
            @Nullable Long capturedAmount) {
        this(actionUrl, captureBefore, captures, capturedAmount, false, null);
    }

    public Optional<Capture> capture(String captureNo) {
        return captures.stream()
                .filter(capture -> capture.captureNo().equals(captureNo))
                .findFirst();
    }

    /** The capture that has no outcome yet. */
    public Optional<Capture> open() {
        return first(Capture.Status.REQUESTED);
    }

    Optional<Capture> open(String captureNo) {
        return open().filter(capture -> capture.captureNo().equals(captureNo));
    }

    Optional<Capture> completed() {
        return first(Capture.Status.COMPLETED);
    }

    static CardProgress awaitingPayer(String url) {
        return new CardProgress(url, null, List.of(), null);
    }

    static CardProgress authorized(@Nullable Instant captureBefore) {
        return new CardProgress(null, captureBefore, List.of(), null);
    }

    /** Withdraws the payment page. */
    CardProgress withProcessing(boolean undecided) {
        return new CardProgress(null, captureBefore, captures, capturedAmount, undecided, null);
    }

    CardProgress with(@Nullable Instructions next) {
        return new CardProgress(actionUrl, captureBefore, captures, capturedAmount, processing, next);
    }

    CardProgress capturing(String captureNo, List<OrderLine> lines) {
        var all = new ArrayList<>(captures);
        all.add(new Capture(captureNo, lines, Capture.Status.REQUESTED, null));
        return new CardProgress(null, captureBefore, all, null);
    }

    /** Withdraws the payment page, and fails the open capture if there is one. */
    CardProgress failed(String reason) {
        return new CardProgress(
                null,
                captureBefore,
                settled(Capture.Status.FAILED, reason),
                null,
                processing && !reason.equals(PAYMENT_FAILED),
                null);
    }

    CardProgress captured(long amount) {
        boolean requested = open().filter(capture -> capture.amount() == amount).isPresent();
        return new CardProgress(
                null,
                captureBefore,
                requested
                        ? settled(Capture.Status.COMPLETED, null)
                        : settled(Capture.Status.FAILED, CAPTURED_ELSEWHERE),
                amount);
    }

    /** Whether a card order of this total can be in this state. */
    boolean fits(OrderStatus status, long total) {
        return (actionUrl == null || status == OrderStatus.STOCK_RESERVED)
                && (processing == (status == OrderStatus.PROCESSING) || status == OrderStatus.CANCELING)
                && (instructions == null || status == OrderStatus.PROCESSING)
                && open().isPresent() == (status == OrderStatus.CAPTURING)
                && (capturedAmount != null) == status.isConfirmed()
                && (capturedAmount == null || isCapturable(capturedAmount, total));
    }

    /** Only a free order can capture 0. */
    static boolean isCapturable(long amount, long total) {
        return amount >= Math.min(1, total) && amount <= total;
    }

    private Optional<Capture> first(Capture.Status status) {
        return captures.stream().filter(capture -> capture.status() == status).findFirst();
    }

    private List<Capture> settled(Capture.Status outcome, @Nullable String failure) {
        return captures.stream()
                .map(capture -> capture.status() == Capture.Status.REQUESTED
                        ? new Capture(capture.captureNo(), capture.lines(), outcome, failure)
                        : capture)
                .toList();
    }
}
