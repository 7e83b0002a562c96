package dev.paysaga.order.store;

import dev.paysaga.order.domain.OrderStatus;
import dev.paysaga.saga.Coded;
import dev.paysaga.saga.jdbc.Rows;
import java.util.Collection;
import java.util.stream.Collectors;

/** States in SQL, made from the enums: a new state needs no change of any statement. */
final class OrderStates {

    /**
     * A subquery of the orders in a state that they have to leave. The codes are literals, because PostgreSQL uses the partial index
     * {@code orders_waiting} only if it can compare the conditions when it plans.
     * The states of cards have the table {@code authorized_orders} instead, which a trigger maintains.
     */
    static final String WAITING = """
            (select order_id, state, deadline_at, payment is not null as card
             from orders where state in (%s)
             union all
             select order_id, state, deadline_at, true from authorized_orders)
            """.formatted(OrderStatus.waiting().stream()
            .filter(status -> !status.isCardOnly())
            .map(OrderStatus::code)
            .sorted()
            .map(String::valueOf)
            .collect(Collectors.joining(", ")));

    private OrderStates() {}

    /** The codes as one parameter, for {@code state = any(?)}. */
    static Object codes(Collection<? extends Coded> states) {
        return Rows.column(states, Short[]::new, state -> (short) state.code());
    }
}
