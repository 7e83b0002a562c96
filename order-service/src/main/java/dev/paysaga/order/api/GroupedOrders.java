package dev.paysaga.order.api;

import dev.paysaga.order.OrderService;
import dev.paysaga.order.OrderService.Draft;
import dev.paysaga.order.OrderValidator;
import dev.paysaga.order.domain.Terms;
import dev.paysaga.order.domain.request.OrderRequest;
import dev.paysaga.order.store.StoredOrder;
import dev.paysaga.saga.idempotency.GroupedPost;
import dev.paysaga.saga.jdbc.Pending;
import dev.paysaga.saga.jdbc.RoundTrip;
import dev.paysaga.saga.web.Caller;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Places valid orders with new keys, numbers and references in groups. All other requests go to {@link OrderApi#place}. */
@Component
final class GroupedOrders implements GroupedPost<GroupedOrders.Request> {

    private final OrderService service;
    private final OrderValidator validator;
    private final OrderAccess access;
    private final JsonMapper json;

    GroupedOrders(OrderService service, OrderValidator validator, OrderAccess access, JsonMapper json) {
        this.service = service;
        this.validator = validator;
        this.access = access;
        this.json = json;
    }

    record Request(Draft draft, URI location) {}

    @Override
    public String path() {
        return "/v1/orders";
    }

    @Override
    public Optional<Request> read(byte[] body) {
        return Caller.current().map(caller -> {
            Terms terms = OrderProblems.requireValid(
                    validator.validate(json.readValue(body, OrderRequest.class), access.placingMerchant(caller)));
            Draft draft = service.draft(terms, caller.actor());
            return new Request(draft, OrderView.location(draft.order().orderId()));
        });
    }

    @Override
    public Pending<Predicate<Request>> admit(List<Request> group, RoundTrip trip) {
        Pending<Predicate<Draft>> admission =
                service.admit(group.stream().map(Request::draft).toList(), trip);
        return () -> {
            Predicate<Draft> admits = admission.get();
            return request -> admits.test(request.draft);
        };
    }

    @Override
    public void write(List<Request> admitted, RoundTrip trip) {
        service.placeAll(admitted.stream().map(Request::draft).toList(), trip);
    }

    @Override
    public Response respond(Request request, Instant now) {
        OrderView view = OrderView.of(StoredOrder.placed(request.draft.order(), now));
        return new Response(HttpStatus.ACCEPTED.value(), request.location, json.writeValueAsBytes(view));
    }
}
