package dev.paysaga.simulation;

import dev.paysaga.events.OrderLine;
import dev.paysaga.events.RestockLine;
import dev.paysaga.order.domain.CaptureTerms;
import dev.paysaga.order.domain.Terms;
import dev.paysaga.saga.EventIds;
import java.util.List;
import java.util.UUID;

/**
 * The orders, accounts and products of the simulation. All sagas use the same order id: no decision depends on it, and worlds that
 * differ only by exchanged orders then count once.
 */
final class SampleData {

    static final UUID ORDER = EventIds.named(1_764_547_200_000L, "simulated order");

    /** The work order of a difference: the payer's account has one cent too much. */
    static final UUID PAYER_SURPLUS = EventIds.named(1_764_547_200_000L, "the payer has too much");

    /** The work order of a difference: the merchant's account has one cent too much. */
    static final UUID MERCHANT_SURPLUS = EventIds.named(1_764_547_200_000L, "the merchant has too much");

    static final String MERCHANT = "shop";
    static final String PAYER = "alice";
    static final String TAKINGS = "takings";
    static final String EUR = "EUR";
    static final String TEA = "tea";

    /** Two cents: the smallest amount that allows a partial refund. */
    static final long PRICE = 2;

    /** What the shop means to give back, once, in the worlds with a claim. */
    static final long CLAIM = 1;

    static final List<Meant> FOR_CLAIM = List.of(Meant.whole("a", CLAIM));

    static final String LOST_REFUND = Meant.number("lost", FOR_CLAIM);

    static final Terms ONE_TEA =
            new Terms(MERCHANT, "1", PAYER, EUR, PRICE, List.of(new OrderLine(TEA, 1L, PRICE)), null);

    /** One product at two prices: the second tea is free. */
    static final List<OrderLine> TWO_TEAS_FOR_ONE = List.of(new OrderLine(TEA, 1L, PRICE), new OrderLine(TEA, 1L, 0L));

    /** One tea that costs nothing, as with a voucher. */
    static final List<OrderLine> FREE_TEA = List.of(new OrderLine(TEA, 1L, 0L));

    static final List<OrderLine> DOWNLOAD = List.of(new OrderLine("recipe", 1L, PRICE, "DIGITAL", null));

    static final List<OrderLine> BASKET = List.of(
            new OrderLine(TEA, 2L, 1L),
            new OrderLine("post", 1L, 1L, "SHIPPING", null),
            new OrderLine("coupon", 1L, -1L, "DISCOUNT", null));

    /** One tea and the shipping, less the discount: one cent. */
    static final List<CaptureTerms.Part> HALF_OF_BASKET =
            List.of(new CaptureTerms.Part(TEA, null, 1L, null), new CaptureTerms.Part("post", null, null, null));

    static final List<RestockLine> TEA_BACK = List.of(new RestockLine(TEA, 1L));

    private SampleData() {}
}
