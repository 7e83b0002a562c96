package dev.paysaga.simulation.history;

import dev.paysaga.events.OrderPlaced;
import dev.paysaga.events.OrderRefundFailed;
import dev.paysaga.inventory.domain.Decision;
import dev.paysaga.inventory.domain.Reactions;
import dev.paysaga.inventory.domain.Reservation;
import dev.paysaga.inventory.domain.Restocks;
import dev.paysaga.inventory.domain.Shelf;
import dev.paysaga.inventory.domain.Shelves;
import dev.paysaga.saga.Handlers;
import dev.paysaga.simulation.history.History.Published;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/** The possible decisions of inventory. */
final class InventoryModel implements Model<Reservation> {

    /** More than any order needs. */
    private static final long PLENTY = 1_000_000_000_000L;

    private final Map<UUID, String> merchants;

    /** @param merchants the merchant of each order */
    InventoryModel(Map<UUID, String> merchants) {
        this.merchants = Map.copyOf(merchants);
    }

    static InventoryModel of(History history) {
        var merchants = new HashMap<UUID, String>();
        for (Published published : history.published()) {
            if (published.event() instanceof OrderPlaced e) {
                merchants.put(published.orderId(), e.getMerchantId());
            }
        }
        return new InventoryModel(merchants);
    }

    @Override
    public String service() {
        return "inventory";
    }

    @Override
    public Handlers<?, ?> handlers() {
        return Reactions.HANDLERS;
    }

    @Override
    public Reservation start(UUID orderId) {
        return Reservation.unseen(orderId, merchants.getOrDefault(orderId, "unknown"));
    }

    @Override
    public Mark mark(Reservation state) {
        return new Mark(state.status().code(), state.version(), state.status().name());
    }

    /** Restocks are not in the log of transitions, so each RefundCompleted is taken for the first one of its refund. */
    @Override
    public List<Outcome<Reservation>> outcomes(
            Reservation state, UUID cause, @Nullable Published received, List<Published> announced) {
        var outcomes = new ArrayList<Outcome<Reservation>>();
        if (received != null) {
            for (Shelves shelves : shelves(state, received.event())) {
                Decision decision =
                        Reactions.HANDLERS.decide(received.event(), new Reactions.State(state, Restocks.NONE, shelves));
                outcomes.add(new Outcome<>(decision.reservation(), decision.events()));
            }
            if (received.event() instanceof OrderRefundFailed) {
                outcomes.add(new Outcome<>(state, List.of())); // its RefundCompleted may have restocked the units
            }
        }
        return outcomes;
    }

    /** Shelves with enough of all products; for a new order also with too few units of each product, and without its shelf. */
    private static List<Shelves> shelves(Reservation state, SpecificRecord event) {
        Set<String> skus = new TreeSet<>(state.units().skus());
        if (!(event instanceof OrderPlaced placed)) {
            return List.of(full(skus));
        }
        placed.getLines().forEach(line -> skus.add(line.getSku()));
        var all = new ArrayList<>(List.of(full(skus)));
        for (String sku : skus) {
            var without = new HashMap<>(full(skus).bySku());
            without.put(sku, new Shelf(sku, 0, 0));
            all.add(new Shelves(without));
            without.remove(sku);
            all.add(new Shelves(without));
        }
        return all;
    }

    private static Shelves full(Set<String> skus) {
        var shelves = new HashMap<String, Shelf>();
        skus.forEach(sku -> shelves.put(sku, new Shelf(sku, 2 * PLENTY, PLENTY)));
        return new Shelves(shelves);
    }
}
