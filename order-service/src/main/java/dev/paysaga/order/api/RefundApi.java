package dev.paysaga.order.api;

import dev.paysaga.order.OrderService;
import dev.paysaga.order.domain.Outcome;
import dev.paysaga.order.domain.RefundTerms;
import dev.paysaga.order.domain.request.OrderChange;
import dev.paysaga.order.domain.request.RefundRequest;
import dev.paysaga.order.store.OrderQueries;
import dev.paysaga.saga.Names;
import dev.paysaga.saga.openapi.ApiOperation;
import dev.paysaga.saga.ops.ApprovalRequired;
import dev.paysaga.saga.web.Caller;
import dev.paysaga.saga.web.NameLocation;
import dev.paysaga.saga.web.Problem;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ResponseEntity;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Refunds of an order. */
@RestController
@RequestMapping("/v1/orders/{orderId}/refunds")
class RefundApi {

    private final OrderService service;
    private final OrderQueries queries;
    private final OrderAccess access;

    RefundApi(OrderService service, OrderQueries queries, OrderAccess access) {
        this.service = service;
        this.queries = queries;
        this.access = access;
    }

    @PostMapping
    @PreAuthorize(OrderAccess.MAY_CHANGE)
    @ApiOperation(
            value = "Requests a refund",
            successStatus = 202,
            problems = {
                ApprovalRequired.PROBLEM,
                "409 order-changed",
                "409 order-not-refundable",
                "409 refund-no-conflict",
                "422 refund-exceeds-captured",
                "422 refund-not-replaceable",
                "422 restock-exceeds-committed",
                "422 too-many-refunds"
            },
            optional = {"reason", "restock", "alreadyReturned", "replaces"},
            headers =
                    "Prefer: wait=N waits up to N seconds, at most 30, until the refund is no longer REQUESTED. The status stays 202")
    ResponseEntity<RefundView> request(@PathVariable UUID orderId, @RequestBody RefundRequest request, Caller caller) {
        String merchant = access.merchant(orderId, caller);
        RefundTerms terms = OrderProblems.requireValid(request.validate());
        return access.executeOrPropose(
                new OrderChange(orderId, merchant, null, request),
                caller,
                () -> refund(orderId, merchant, terms, request.alreadyReturned(), caller));
    }

    private ResponseEntity<RefundView> refund(
            UUID orderId, String merchant, RefundTerms terms, @Nullable Long alreadyReturned, Caller caller) {
        Outcome outcome = service.refund(orderId, merchant, terms, alreadyReturned, caller.actor())
                .orElseThrow(() -> OrderProblems.noSuchOrder(orderId));
        if (outcome instanceof Outcome.Refused refused) {
            throw OrderProblems.refused(refused).with("orderId", orderId);
        }
        return ResponseEntity.accepted()
                .location(NameLocation.of("/v1/orders/" + orderId + "/refunds", "refundNo", terms.refundNo()))
                .body(existing(orderId, terms.refundNo(), merchant));
    }

    @GetMapping("/{refundNo}")
    @ApiOperation("Reads a refund")
    @PreAuthorize("hasAuthority('SCOPE_orders:read')")
    RefundView find(@PathVariable UUID orderId, @PathVariable String refundNo, Caller caller) {
        return existing(orderId, Names.normalized(refundNo), caller.merchant());
    }

    /** Takes the number as a parameter: servers and proxies refuse or change paths with an encoded slash or per cent sign. */
    @GetMapping(params = "refundNo")
    @ApiOperation("Reads a refund, with refundNo in the query")
    @PreAuthorize("hasAuthority('SCOPE_orders:read')")
    RefundView findNamed(@PathVariable UUID orderId, @RequestParam String refundNo, Caller caller) {
        return find(orderId, refundNo, caller);
    }

    @GetMapping
    @ApiOperation("Lists the refunds of the order, oldest first, without refundNo")
    @PreAuthorize("hasAuthority('SCOPE_orders:read')")
    // refundNo is always absent here. Without a declared parameter, a misspelled one would be ignored.
    RefundListApi.RefundList list(
            @PathVariable UUID orderId, @RequestParam(required = false) @Nullable String refundNo, Caller caller) {
        return RefundListApi.RefundList.of(orderId, caller, queries);
    }

    private RefundView existing(UUID orderId, String refundNo, String merchant) {
        return queries.refund(orderId, refundNo, merchant)
                .map(RefundView::of)
                .orElseThrow(() -> Problem.notFound("Refund " + refundNo + " of order " + orderId));
    }
}
