package ${package};

import java.util.List;
import java.util.UUID;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.stereotype.Component;

/** An outage of the carrier or a backlog parks no order, so health shows it: DOWN, with the orders that have waited longest. */
@Component
record OverdueOrders(JdbcOperations jdbc) implements HealthIndicator {

    @Override
    public Health health() {
        // An order with a parked event waits for an operator, and has a work order.
        List<UUID> orders = jdbc.queryForList("""
                select order_id from shipments where waiting and changed_at < now() - interval '5 min'
                    and not exists (select from parked_events where key = order_id::text and closed_at is null)
                order by changed_at limit 10""", UUID.class);
        return (orders.isEmpty() ? Health.up() : Health.down().withDetail("orders", orders)).build();
    }
}
