package dev.paysaga.simulation;

import dev.paysaga.events.OrderRefundFailed;
import dev.paysaga.events.OrderRefunded;
import dev.paysaga.explorer.Step;
import dev.paysaga.inventory.domain.Decision;
import dev.paysaga.inventory.domain.Reactions;
import dev.paysaga.inventory.domain.Reservation;
import dev.paysaga.inventory.domain.Restocks;
import dev.paysaga.inventory.domain.Shelf;
import dev.paysaga.inventory.domain.Shelves;
import java.util.Map;

/** Inventory-service in the simulation. All sagas share one shelf of tea. */
final class InventoryRole extends ServiceRole {

    static final String NAME = "inventory";

    /** The state of one order at inventory. */
    record Stock(Reservation reservation, Restocks restocks) {}

    private final long units;

    InventoryRole(long units) {
        super(NAME, Reactions.HANDLERS);
        this.units = units;
    }

    @Override
    public Object start(int saga) {
        return new Stock(Reservation.unseen(SampleData.ORDER, SampleData.MERCHANT), Restocks.NONE);
    }

    @Override
    public Object shared() {
        return new Shelves(Map.of(SampleData.TEA, new Shelf(SampleData.TEA, units, 0)));
    }

    /** The outcome of a refund without units changes nothing in any state. */
    @Override
    public boolean ignores(Object event) {
        return switch (event) {
            case OrderRefunded e -> e.getRestocked() == null;
            case OrderRefundFailed e -> e.getRestocked() == null;
            default -> super.ignores(event);
        };
    }

    @Override
    public Step react(Object event, Object local, Object shared) {
        var stock = (Stock) local;
        var now = new Reactions.State(stock.reservation(), stock.restocks(), (Shelves) shared);
        return step(Reactions.HANDLERS.decide(event, now), stock);
    }

    @Override
    public String label(Object local) {
        return ((Stock) local).reservation().status().name();
    }

    private static Step step(Decision decision, Stock before) {
        Reservation r = decision.reservation();
        var unversioned = new Reservation(
                r.orderId(), r.merchantId(), r.status(), r.units(), r.reason(), r.shortSku(), 0, r.card());
        Restocks restocks = decision.restock().map(before.restocks()::with).orElse(before.restocks());
        return new Step(new Stock(unversioned, restocks), decision.shelves(), decision.events());
    }
}
