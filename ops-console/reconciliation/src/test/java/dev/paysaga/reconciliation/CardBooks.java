package dev.paysaga.reconciliation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.UUID;
import java.util.function.Consumer;

/** Adds a card order to a {@link World}: 2 tea at 300, a cup at 400, shipping at 50 and a discount of 50. Each step books correctly. */
final class CardBooks {

    static final UUID ORDER = World.id(100);
    private static final String CLEARING = "~/CLEARING-pa-EUR";
    private static final String SHOP = "m/shop";

    final World world;
    private final ObjectNode snapshot = World.json("{'status':'OPEN','currency':'EUR','total':1000,'captured':0}");
    private int transfers = 100;

    CardBooks(World world) {
        this.world = world;
        world.add("order/orders", """
                {'orderId':'%s','merchantId':'m','payerAccountId':'','currency':'EUR','amount':1000,'state':20,'deadlineAt':null,
                 'payment':{'capture':'AUTOMATIC'},'capturedAmount':null,'confirmedLines':null,
                 'lines':[{'sku':'tea','quantity':2},{'sku':'cup','quantity':1},
                          {'sku':'post','quantity':1,'kind':'SHIPPING'},{'sku':'code','quantity':1,'kind':'DISCOUNT'}]}""", ORDER);
        world.add(
                "inventory/reservations",
                "{'orderId':'%s','merchantId':'m','state':1,'lines':[{'sku':'cup','quantity':1},{'sku':'tea','quantity':2}]}",
                ORDER);
        world.add("account/payments", "{'orderId':'%s','merchantId':'m','state':5}", ORDER);
        world.add("account/cardPayments", "{'orderId':'%s','providerAccountId':'pa'}", ORDER);
        world.add("account/providerCalls", "{'orderId':'%s','open':false}", ORDER);
        world.add(
                "account/providerAccounts",
                "{'providerAccountId':'pa','merchantId':'m','status':'ACTIVE','changesAt':'%s'}",
                World.NOW.minusSeconds(3600));
        change("account/cardPayments", row -> row.set("snapshot", snapshot));
    }

    CardBooks charged(long amount) {
        snapshot.put("status", "CAPTURED").put("captured", amount);
        return transfer("CHARGE", CLEARING, SHOP, amount, null, "ch_1");
    }

    CardBooks paid(long amount) {
        return (amount == 0 ? withoutProvider() : charged(amount))
                .order(row -> row.put("state", 40).put("capturedAmount", amount))
                .change("inventory/reservations", row -> row.put("state", 2))
                .notified("OrderPaid", null);
    }

    /** The first capture is refused; the second takes one tea and the cup. */
    CardBooks paidInPart() {
        ObjectNode captured = World.json("""
                {'payment':{'capture':'MANUAL'},'confirmedLines':[{'sku':'tea','quantity':1},{'sku':'cup','quantity':1}],
                 'captures':[{'captureNo':'C1','status':'FAILED'},{'captureNo':'C2','status':'COMPLETED'}]}""");
        return paid(700)
                .order(row -> row.setAll(captured))
                .change("inventory/reservations", row -> row.set("lines", captured.get("confirmedLines")))
                .cardNotified("OrderAuthorized", null)
                .cardNotified("OrderCaptureFailed", "C1");
    }

    CardBooks canceled() {
        snapshot.put("status", "CLOSED");
        return order(row -> row.put("state", 51))
                .change("inventory/reservations", row -> row.put("state", 3))
                .notified("OrderClosed", null);
    }

    CardBooks withoutProvider() {
        return change("account/cardPayments", row -> row.putNull("snapshot").putNull("providerAccountId"));
    }

    /** A refund at the provider and in the ledger. A failed one had succeeded first. */
    CardBooks paidBack(String number, long amount, String status) {
        String id = "re_" + number;
        snapshot.withArray("refunds")
                .addObject()
                .put("id", id)
                .put("amount", amount)
                .put("status", status);
        if (!status.equals("PENDING")) {
            transfer("REFUND", SHOP, CLEARING, amount, number, id);
        }
        return status.equals("FAILED") ? transfer("REFUND_REVERSAL", CLEARING, SHOP, amount, number, id) : this;
    }

    CardBooks refunded(String number, long amount) {
        world.add("order/refunds", "{'orderId':'%s','refundNo':'%s','amount':%d,'state':2}", ORDER, number, amount);
        int state = amount < snapshot.path("captured").asLong() ? 61 : 62;
        return paidBack(number, amount, "SUCCEEDED")
                .order(row -> row.put("state", state).put("refundedAmount", amount))
                .notified("OrderRefunded", number);
    }

    CardBooks refundRefused(String number, long amount) {
        world.add(
                "order/refunds",
                "{'orderId':'%s','refundNo':'%s','amount':%d,'state':3,'restock':[{'sku':'cup','quantity':1}]}",
                ORDER,
                number,
                amount);
        return notified("OrderRefundFailed", number);
    }

    /** Order-service has decided to restock the cup although the refund failed. */
    CardBooks refundRefusedWithRestock(String number, long amount) {
        world.add(
                "order/refunds",
                "{'orderId':'%s','refundNo':'%s','amount':%d,'state':3,'restock':[],'restocked':[{'sku':'cup','quantity':1}]}",
                ORDER,
                number,
                amount);
        return notified("OrderRefundFailed", number);
    }

    CardBooks cupRestocked(String number) {
        world.add(
                "inventory/restocks",
                "{'orderId':'%s','refundNo':'%s','merchantId':'m','lines':[{'sku':'cup','quantity':1}]}",
                ORDER,
                number);
        return this;
    }

    /** An event that inventory-service has passed without a row in its inbox. */
    CardBooks skippedByInventory(String type) {
        world.event(90, "order", "order.events", type, ORDER, "notification");
        return this;
    }

    /** The cup stays restocked. */
    CardBooks refundReversed(String number, long amount) {
        return cupRestocked(number)
                .refundRefused(number, amount)
                .change("order/refunds", row -> row.put("reversed", true))
                .paidBack(number, amount, "FAILED")
                .notified("OrderRefunded", number);
    }

    CardBooks suspended(long amount) {
        return transfer("SUSPEND", SHOP, "~/SUSPENSE-EUR", amount, "~kept-1", null)
                .transfer("PAY_OUT", "~/SUSPENSE-EUR", "~/EXTERNAL-EUR", amount, "~kept-1", null);
    }

    CardBooks disputed() {
        snapshot.withArray("disputes").add(World.json("{'id':'dp_1','transactions':[{'id':'txn_1','amount':-1000}]}"));
        return transfer("CHARGEBACK", SHOP, CLEARING, 1000, null, "txn_1").cardNotified("OrderDisputed", "dp_1/1");
    }

    CardBooks won() {
        snapshot.withArray("/disputes/0/transactions").add(World.json("{'id':'txn_2','amount':1000}"));
        return transfer("CHARGEBACK_REVERSAL", CLEARING, SHOP, 1000, null, "txn_2")
                .cardNotified("OrderDisputed", "dp_1/2");
    }

    CardBooks cardNotified(String kind, String reference) {
        return add("notification/cardNotifications", row().put("kind", kind).put("reference", reference));
    }

    CardBooks order(Consumer<ObjectNode> change) {
        return change("order/orders", change);
    }

    CardBooks provider(Consumer<ObjectNode> change) {
        change.accept(snapshot);
        return this;
    }

    CardBooks change(String section, Consumer<ObjectNode> change) {
        world.change(section, change, ORDER);
        return this;
    }

    void mispost(String kind, long amount) {
        world.change("account/transfers", row -> row.put("amount", amount), ORDER, '"' + kind + '"');
    }

    CardBooks transfer(String kind, String debit, String credit, long amount, String refund, String providerRef) {
        return add(
                "account/transfers",
                row().put("transferId", World.id(++transfers).toString())
                        .put("kind", kind)
                        .put("debitAccount", debit)
                        .put("creditAccount", credit)
                        .put("amount", amount)
                        .put("currency", "EUR")
                        .put("refundNo", refund)
                        .put("providerRef", providerRef));
    }

    private CardBooks notified(String kind, String refund) {
        return add("notification/notifications", row().put("kind", kind).put("refundNo", refund));
    }

    private CardBooks add(String section, ObjectNode row) {
        world.add(section, row.toString());
        return this;
    }

    private static ObjectNode row() {
        return World.json("{'orderId':'" + ORDER + "','merchantId':'m'}");
    }
}
