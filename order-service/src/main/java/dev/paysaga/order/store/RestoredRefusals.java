package dev.paysaga.order.store;

import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.stereotype.Component;

/**
 * The changes that a lost database had refused. After a failover they are read from Kafka again, when their order is in a later state.
 * If one were accepted then, a sender that has replaced it would pay twice.
 */
@Component
public final class RestoredRefusals {

    private final JdbcOperations jdbc;

    RestoredRefusals(JdbcOperations jdbc) {
        this.jdbc = jdbc;
    }

    public void add(List<UUID> requestIds) {
        jdbc.update("insert into restored_refusals select unnest(?::uuid[]) on conflict do nothing", (Object)
                requestIds.toArray(UUID[]::new));
    }

    public boolean contains(UUID requestId) {
        return Boolean.TRUE.equals(jdbc.queryForObject(
                "select exists (select from restored_refusals where request_id = ?)", Boolean.class, requestId));
    }
}
