package dev.paysaga.account.cards;

import dev.paysaga.account.cards.LostPaymentStore.OrderNumber;
import dev.paysaga.account.payment.LostOrders;
import dev.paysaga.account.payment.domain.policy.LostNumber;
import dev.paysaga.saga.recovery.DatabaseReplaced;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** The order numbers of lost payments. They are kept in memory, so a wallet order takes a statement only during a search. */
@Component
final class PaidNumbers implements LostOrders {

    private final LostPaymentStore store;

    /** Null until the first refresh, and during a search. */
    private volatile @Nullable Set<OrderNumber> settled;

    PaidNumbers(LostPaymentStore store) {
        this.store = store;
    }

    @Override
    public boolean isPaid(String merchantId, String orderNo) {
        Set<OrderNumber> known = settled;
        return (known == null ? store.paidNumbers(orderNo) : known).contains(new OrderNumber(merchantId, orderNo));
    }

    @Override
    public LostNumber ofReference(String merchantId, String reference) {
        return store.ofReference(merchantId, reference);
    }

    void refresh() {
        settled = store.isSearching() ? null : store.paidNumbers(null);
    }

    @EventListener(DatabaseReplaced.class)
    void forget() {
        settled = null;
    }
}
