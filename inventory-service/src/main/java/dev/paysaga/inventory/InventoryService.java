package dev.paysaga.inventory;

import dev.paysaga.inventory.domain.Adjustment;
import dev.paysaga.inventory.domain.Receipt;
import dev.paysaga.inventory.domain.Shelf;
import dev.paysaga.inventory.store.ReservationWorkOrders;
import dev.paysaga.inventory.store.StockStore;
import dev.paysaga.saga.Names;
import dev.paysaga.saga.web.InvalidRequest;
import dev.paysaga.saga.web.Problem;
import java.time.Duration;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/** Changes of the stock by requests and jobs, each in a transaction of its own. */
@Component
public final class InventoryService {

    private final StockStore stock;
    private final ReservationWorkOrders workOrders;
    private final TransactionOperations transaction;

    InventoryService(StockStore stock, ReservationWorkOrders workOrders, TransactionOperations transaction) {
        this.stock = stock;
        this.workOrders = workOrders;
        this.transaction = transaction;
    }

    /**
     * Adds received goods to their shelf, once per {@code receiptNo}. The first receipt of a product creates its shelf.
     *
     * @param actor the subject of the token
     * @return the stored receipt: this one, or the same one sent before
     * @throws Problem if the number was used for other goods, or the shelf would exceed the largest number
     */
    public Receipt receive(String merchantId, String receiptNo, String sku, long quantity, String actor) {
        String storedSku = stock.resolveSku(merchantId, sku);
        String storedNo = stock.resolveReceiptNo(merchantId, receiptNo);
        Receipt stored = transaction.execute(status -> {
            if (stock.insertReceipt(merchantId, storedNo, storedSku, quantity, actor)
                    && !stock.addToShelf(merchantId, storedSku, quantity)) {
                throw tooManyUnits();
            }
            return stock.receipt(merchantId, storedNo).orElseThrow();
        });
        if (!stored.sku().equals(storedSku) || stored.quantity() != quantity) {
            throw Problem.of(
                            HttpStatus.CONFLICT,
                            "receipt-no-conflict",
                            "Receipt " + storedNo + " was used before for " + stored.quantity() + " units of "
                                    + stored.sku() + ". Use a new receiptNo for a new receipt.")
                    .with("receiptNo", storedNo);
        }
        return stored;
    }

    /**
     * Corrects the number of units on a shelf, once per {@code adjustmentNo}.
     *
     * @param quantity units found, or missing if negative
     * @param actor the subject of the token
     * @return the stored adjustment: this one, or the same one sent before
     * @throws Problem if the number was used for another adjustment, the product has no shelf, or reserved units would be missing
     */
    public Adjustment adjust(
            String merchantId, String adjustmentNo, String sku, long quantity, String reason, String actor) {
        String storedNo = Names.normalized(adjustmentNo);
        String storedSku = stock.resolveSku(merchantId, sku);
        Adjustment stored = transaction.execute(status -> {
            if (stock.insertAdjustment(merchantId, storedNo, storedSku, quantity, reason, actor)) {
                adjustShelf(merchantId, storedSku, quantity);
            }
            return stock.adjustment(merchantId, storedNo);
        });
        if (!stored.sku().equals(storedSku)
                || stored.quantity() != quantity
                || !stored.reason().equals(reason)) {
            throw Problem.of(
                            HttpStatus.CONFLICT,
                            "adjustment-no-conflict",
                            "Adjustment " + storedNo + " was used before for " + stored.quantity() + " units of "
                                    + stored.sku() + " with the reason: " + stored.reason()
                                    + ". Use a new adjustmentNo for a new adjustment.")
                    .with("adjustmentNo", storedNo);
        }
        return stored;
    }

    /**
     * Opens work orders for reservations that are undecided for too long.
     *
     * @param age how old a reservation must be, by the database's clock
     * @param cardAge the same for a card order
     * @param limit of reservations in this transaction
     * @return how many work orders were opened
     */
    public int openWorkOrders(Duration age, Duration cardAge, int limit) {
        return transaction.execute(status -> workOrders.openOverdue(age, cardAge, limit));
    }

    private void adjustShelf(String merchantId, String sku, long quantity) {
        Shelf before = stock.lockShelf(merchantId, sku).orElseThrow(() -> Problem.notFound("Product " + sku));
        Shelf after =
                before.adjusted(quantity).orElseThrow(() -> quantity > 0 ? tooManyUnits() : exceedsAvailable(before));
        stock.updateOnHand(merchantId, after);
    }

    private static Problem tooManyUnits() {
        return new InvalidRequest("quantity", "exceeds the stock limit of " + Long.MAX_VALUE + " units in all");
    }

    private static Problem exceedsAvailable(Shelf shelf) {
        String detail = shelf.available() == shelf.onHand()
                ? "The stock of " + shelf.sku() + " is only " + shelf.onHand() + ". Remove fewer."
                : "Only " + shelf.available() + " of the " + shelf.onHand() + " units of " + shelf.sku()
                        + " can be removed: the others are reserved for orders. Remove fewer, or make a new"
                        + " adjustment when those orders are paid or canceled.";
        return Problem.of(HttpStatus.UNPROCESSABLE_CONTENT, "adjustment-exceeds-available", detail)
                .with("available", shelf.available());
    }
}
