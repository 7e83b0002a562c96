package dev.paysaga.inventory.domain;

import dev.paysaga.events.OrderCanceled;
import dev.paysaga.events.OrderConfirmed;
import dev.paysaga.events.OrderPlaced;
import dev.paysaga.events.PaymentDeclined;
import dev.paysaga.events.RefundCompleted;
import dev.paysaga.events.StockCommitted;
import dev.paysaga.events.StockRejected;
import dev.paysaga.events.StockReleased;
import dev.paysaga.events.StockReserved;
import dev.paysaga.events.StockRestocked;
import dev.paysaga.saga.ImpossibleTransition;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/**
 * Derives a reservation from the events that inventory has published about it, after its database lost them. Other services have
 * acted on these events, so they stand. A reservation oversells its shelves if their receipt was lost, so that the remaining units
 * cannot be sold a second time.
 */
public final class PublishedDecisions {

    private PublishedDecisions() {}

    /** Events of an earlier stage are restored first; negative for events that are about no reservation. */
    public static int stage(SpecificRecord published) {
        return switch (published) {
            case StockReserved e -> 0;
            case StockRejected e -> e.getReason().equals(Reason.ORDER_CANCELED.name()) ? 3 : 0;
            case StockCommitted e -> 1;
            case StockReleased e -> e.getOutcome().equals(Reactions.Outcome.NOTHING_TO_UNDO.name()) ? 2 : 1;
            case StockRestocked e -> 2;
            default -> -1;
        };
    }

    /**
     * The event to which inventory responded with this one, as far as a decision needs it.
     *
     * @param received the event itself, if it is still in its topic
     */
    public static SpecificRecord cause(SpecificRecord published, @Nullable SpecificRecord received) {
        return switch (published) {
            case StockReserved e ->
                new OrderPlaced(
                        e.getOrderId(),
                        e.getMerchantId(),
                        "",
                        e.getPayerAccountId(),
                        e.getCurrency(),
                        e.getAmount(),
                        e.getLines(),
                        e.getPayment(),
                        null,
                        null,
                        e.getReference());
            case StockRejected e ->
                received != null ? received : new OrderCanceled(e.getOrderId(), e.getMerchantId(), "");
            case StockCommitted e -> new OrderConfirmed(e.getOrderId(), e.getMerchantId(), e.getLines(), null);
            case StockReleased e ->
                e.getAnswers().equals(Reason.PAYMENT_DECLINED.name())
                        ? new PaymentDeclined(e.getOrderId(), e.getMerchantId(), "")
                        : new OrderCanceled(e.getOrderId(), e.getMerchantId(), "");
            case StockRestocked e ->
                new RefundCompleted(e.getOrderId(), e.getMerchantId(), e.getRefundNo(), "", 0L, e.getRestock());
            default -> throw new IllegalArgumentException(published.getSchema().getName() + " is about no reservation");
        };
    }

    /**
     * The published response to an order. All other reactions do not depend on the stock, and are simply repeated.
     *
     * @throws ImpossibleTransition if it contradicts the reservation
     */
    public static Decision restore(SpecificRecord published, OrderPlaced placed, Reservation now, Shelves shelves) {
        Units all = Units.ordered(placed.getLines()).resolved(shelves.bySku()::containsKey);
        if (published instanceof StockRejected rejected) {
            return switch (now.status()) {
                case UNSEEN ->
                    Decision.nothing(
                            rejected.getSku() == null
                                    ? now.refuse()
                                    : now.reject(
                                            all,
                                            new Shelves.Shortage(
                                                    Reason.valueOf(rejected.getReason()), rejected.getSku())),
                            shelves);
                case REJECTED, RELEASED, REFUSED -> Decision.nothing(now, shelves);
                case RESERVED, COMMITTED -> throw new ImpossibleTransition(now.status(), "StockRejected");
            };
        }
        return switch (now.status()) {
            case UNSEEN ->
                Decision.nothing(
                        now.reserve(all).paidByCard(placed.getPayment() != null),
                        shelves.changed(all, Shelf::oversell));
            case RESERVED, COMMITTED, RELEASED, REFUSED -> Decision.nothing(now, shelves);
            case REJECTED -> throw new ImpossibleTransition(now.status(), "StockReserved");
        };
    }
}
