package dev.paysaga.console.status;

import dev.paysaga.console.client.OpsToken;
import dev.paysaga.console.client.ServiceClient;
import dev.paysaga.console.status.domain.ProviderKey;
import dev.paysaga.console.status.domain.ShopKey;
import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.PeriodicTask;
import dev.paysaga.saga.workorder.WorkOrder;
import dev.paysaga.saga.workorder.WorkOrderAnnouncer;
import dev.paysaga.saga.workorder.WorkOrders;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/** Keeps one work order open for each rejected provider key, and for each API key that is about to expire. */
@Component
final class KeyJobs {

    private static final Logger log = LoggerFactory.getLogger(KeyJobs.class);

    private static final Duration CHECK_EVERY = Duration.ofSeconds(30);

    /** The section is complete for any order. A statement about one order does not wait for a reconciliation. */
    private static final String PROVIDERS = "v1/statement?sections=providerAccounts&orderId=" + new UUID(0, 0);

    private static final String OPEN = "select aggregate_id from work_orders where status = 'OPEN' and kind = ?";

    private final ServiceClient services;
    private final OpsToken token;
    private final JdbcOperations jdbc;
    private final TransactionOperations transaction;
    private final WorkOrders workOrders;
    private final WorkOrderAnnouncer announcer;

    private volatile boolean cardsFail;

    KeyJobs(
            ServiceClient services,
            OpsToken token,
            JdbcOperations jdbc,
            TransactionOperations transaction,
            WorkOrders workOrders,
            WorkOrderAnnouncer announcer) {
        this.services = services;
        this.token = token;
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.workOrders = workOrders;
        this.announcer = announcer;
    }

    record Providers(List<ProviderKey> providerAccounts) {}

    record KeyPage(List<ShopKey> keys, @Nullable String next) {}

    /** @param needed as for {@link StandingWorkOrder#report} */
    private record Trouble(WorkOrder current, Predicate<@Nullable Instant> needed) {}

    /** On its own thread, because a reconciliation can hold that of Spring's scheduler for minutes. */
    @Bean
    PeriodicTask keyCheckTask() {
        return PeriodicTask.polling("key-check", CHECK_EVERY, this::check);
    }

    /** Whether no provider account worked when account-service last responded. */
    boolean cardsFail() {
        return cardsFail;
    }

    /** A service that does not respond leaves its work orders as they are. */
    void check() {
        try {
            if (read("account", PROVIDERS, Providers.class) instanceof Providers providers) {
                reportProviders(providers.providerAccounts());
            }
            var keys = new ArrayList<ShopKey>();
            String query = "";
            while (read("order", "v1/api-keys" + query, KeyPage.class) instanceof KeyPage page) {
                keys.addAll(page.keys());
                if (page.next() == null) {
                    reportShops(keys);
                    return;
                }
                query = "?after=" + page.next();
            }
        } catch (RuntimeException e) {
            log.warn("Could not check the keys, trying again in {}: {}", CHECK_EVERY, e.toString());
        }
    }

    private <T> @Nullable T read(String service, String path, Class<T> type) {
        return services.services().contains(service)
                ? services.get(service, path, type, token.get()).value()
                : null;
    }

    void reportProviders(List<ProviderKey> keys) {
        cardsFail = ProviderKey.noneWorks(keys);
        Instant now = Instant.now();
        List<Trouble> troubles = keys.stream()
                .filter(ProviderKey::fails)
                .map(key -> new Trouble(
                        WorkOrder.about(
                                newId(),
                                WorkOrderKind.PROVIDER_KEY_REJECTED.name(),
                                aggregate(key.providerAccountId()),
                                key.merchantId(),
                                key.detail()),
                        at -> key.needsWorkOrder(now, at)))
                .toList();
        report(
                WorkOrderKind.PROVIDER_KEY_REJECTED,
                troubles,
                "The key works again, or its account is disabled and nothing waits for it.");
    }

    private void reportShops(List<ShopKey> keys) {
        Instant now = Instant.now();
        List<Trouble> troubles = keys.stream()
                .filter(key -> key.isEnding(now))
                .map(key -> new Trouble(
                        WorkOrder.about(
                                newId(),
                                WorkOrderKind.API_KEY_EXPIRING.name(),
                                aggregate(key.id()),
                                key.merchantId(),
                                key.detail()),
                        at -> key.needsWorkOrder(now, at)))
                .toList();
        report(WorkOrderKind.API_KEY_EXPIRING, troubles, "The key was revoked.");
    }

    /** @param note for the work orders of this kind whose trouble has ended */
    private void report(WorkOrderKind kind, List<Trouble> troubles, String note) {
        transaction.executeWithoutResult(unused -> {
            jdbc.execute("select pg_advisory_xact_lock(hashtext('paysaga keys'))");
            var ended = new HashSet<>(jdbc.query(OPEN, (row, number) -> row.getObject(1, UUID.class), kind.name()));
            for (Trouble trouble : troubles) {
                UUID aggregate = trouble.current().aggregateId();
                ended.remove(aggregate);
                new StandingWorkOrder(aggregate, workOrders, announcer).report(trouble.current(), trouble.needed());
            }
            ended.forEach(aggregate -> new StandingWorkOrder(aggregate, workOrders, announcer).settle(note));
        });
    }

    private static UUID aggregate(UUID key) {
        return EventIds.named(0, "key " + key);
    }

    private static UUID newId() {
        return EventIds.next(System.currentTimeMillis());
    }
}
