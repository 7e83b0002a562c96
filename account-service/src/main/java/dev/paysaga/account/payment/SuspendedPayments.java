package dev.paysaga.account.payment;

import dev.paysaga.events.StockReserved;
import dev.paysaga.saga.ImpossibleTransition;
import dev.paysaga.saga.PeriodicTask;
import dev.paysaga.saga.parking.ParkedEvents;
import dev.paysaga.saga.suspension.internal.Suspensions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;

/**
 * Parks a wallet order while its merchant's wallet payments are suspended, and continues it after their confirmation. A decline would use
 * up the number of an order that may have been delivered in the lost time.
 */
@Component
public final class SuspendedPayments {

    /** A kind of suspension, by the id of the provider account. */
    public static final String PROVIDER_ACCOUNT = "provider-account";

    /** A kind of suspension, by the id of the merchant. */
    static final String WALLETS = "wallet-payments";

    /** The merchant's id follows it. */
    private static final String REASON =
            "the suspension of this merchant's wallets. The order continues after: ./paysaga confirm " + WALLETS + " ";

    private final ObjectProvider<ParkedEvents> parked;
    private final JdbcClient jdbc;

    SuspendedPayments(ObjectProvider<ParkedEvents> parked, JdbcClient jdbc) {
        this.parked = parked;
        this.jdbc = jdbc;
    }

    /** Parks the event. */
    static ImpossibleTransition parking(StockReserved order) {
        return new ImpossibleTransition(REASON + order.getMerchantId(), "A wallet payment");
    }

    @EventListener
    void on(Suspensions.Confirmed confirmed) {
        if (confirmed.kind().equals(WALLETS)) {
            confirmedOrders().forEach(id -> parked.getObject().redrive(id, confirmed.actor()));
        }
    }

    void continueOrders() {
        confirmedOrders().forEach(id -> parked.getObject().redrive(id));
    }

    private List<UUID> confirmedOrders() {
        return jdbc.sql("""
                select id from parked_events
                where closed_at is null and status = 'PARKED' and strpos(reason, :reason) > 0
                  and not exists (select from saga_suspensions s where s.kind = :kind and s.id = split_part(reason, :reason, 2))
                order by parked_at, "offset", id
                """)
                .param("reason", REASON)
                .param("kind", WALLETS)
                .query((row, number) -> row.getObject(1, UUID.class))
                .list();
    }

    /** For an order that was parked during its confirmation, or whose replica died after it. */
    @Bean
    PeriodicTask confirmedOrdersTask() {
        return PeriodicTask.polling("confirmed-orders", Duration.ofSeconds(10), this::continueOrders);
    }

    /** For order-service, which has no token. It refuses these merchants' new orders, and lets the others wait. */
    @Bean
    static RouterFunction<ServerResponse> suspendedMerchants(Suspensions suspensions, JdbcClient jdbc) {
        return RouterFunctions.route()
                .GET(
                        "/internal/suspended-merchants",
                        request -> ServerResponse.ok()
                                .body(Map.of(
                                        "wallets",
                                        suspensions.ids(WALLETS),
                                        "cards",
                                        jdbc.sql("""
                                                select merchant_id from provider_accounts
                                                where active and provider_account_id::text in (select id from saga_suspensions where kind = ?)
                                                """)
                                                .param(PROVIDER_ACCOUNT)
                                                .query(String.class)
                                                .list())))
                .build();
    }
}
