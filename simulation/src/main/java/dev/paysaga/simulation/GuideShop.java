package dev.paysaga.simulation;

import dev.paysaga.order.domain.Order;
import dev.paysaga.order.domain.Refund;
import dev.paysaga.order.domain.RefundStatus;
import dev.paysaga.simulation.Returns.Sender;
import java.util.List;
import java.util.Map;

/** What the function {@code refund} of docs/integrate/shop.md sends for one returned item. It has records only of its own refunds. */
record GuideShop(Order order, Meant item) {

    /** It retries only after PROVIDER_REFUSED. */
    boolean mayRefund() {
        return ownForItem().stream()
                .allMatch(own -> own.status() == RefundStatus.FAILED && "PROVIDER_REFUSED".equals(own.failure()));
    }

    Map<String, Long> replaces() {
        List<Refund> failed = ownForItem();
        return failed.isEmpty() ? Map.of() : Map.of(failed.getLast().refundNo(), item.amount());
    }

    /** After the problem {@code order-changed}, staff add the refunds of other returns to its records. */
    long alreadyReturned() {
        return order.refunds().stream()
                .filter(refund -> refund.status() != RefundStatus.FAILED)
                .filter(refund -> isOwn(refund) || !Meant.isFor(item.item(), refund.refundNo()))
                .mapToLong(Refund::amount)
                .sum();
    }

    private List<Refund> ownForItem() {
        return order.refunds().stream()
                .filter(refund -> isOwn(refund) && Meant.isFor(item.item(), refund.refundNo()))
                .toList();
    }

    private static boolean isOwn(Refund refund) {
        return Sender.of(refund.refundNo()) == Sender.GUIDE;
    }
}
