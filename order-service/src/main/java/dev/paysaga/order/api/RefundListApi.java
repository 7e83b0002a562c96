package dev.paysaga.order.api;

import dev.paysaga.order.store.OrderQueries;
import dev.paysaga.saga.openapi.ApiOperation;
import dev.paysaga.saga.web.Caller;
import java.util.List;
import java.util.UUID;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Lists the refunds of an order, like {@code GET /v1/orders/{orderId}/refunds}. */
@RestController
class RefundListApi {

    private final OrderQueries queries;

    RefundListApi(OrderQueries queries) {
        this.queries = queries;
    }

    /** Not paged, because an order has a limited number of refunds. */
    record RefundList(List<RefundView> refunds) {

        static RefundList of(UUID orderId, Caller caller, OrderQueries queries) {
            if (queries.find(orderId, caller.merchant()).isEmpty()) {
                throw OrderProblems.noSuchOrder(orderId);
            }
            return new RefundList(queries.refunds(orderId, caller.merchant()).stream()
                    .map(RefundView::of)
                    .toList());
        }
    }

    @GetMapping("/v1/refunds")
    @ApiOperation(value = "Lists the refunds of an order, oldest first", problems = "404 not-found")
    @PreAuthorize("hasAuthority('SCOPE_orders:read')")
    RefundList list(@RequestParam UUID orderId, Caller caller) {
        return RefundList.of(orderId, caller, queries);
    }
}
