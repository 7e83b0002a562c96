package dev.paysaga.account.cards;

import dev.paysaga.account.payment.domain.policy.PageRefusals;
import dev.paysaga.saga.GaugeAge;
import dev.paysaga.saga.PeriodicTask;
import dev.paysaga.saga.secret.SecretSeal;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Refreshes the gauges about providers, deletes old provider events, and re-encrypts secrets after a change of keys. */
@Component
final class ProviderUpkeep {

    /** A call's age includes its earlier generations. A disabled account counts while payments wait for it. */
    private static final String GAUGES = """
            select (select extract(epoch from now() - min(g.planned_at))::bigint
                    from provider_calls c join provider_calls g using (order_id, kind, number) where c.open and g.planned_at < now()),
                   count(*) filter (where key_rejected),
                   extract(epoch from now() - min(changes_at))::bigint,
                   count(*) filter (where active and (refused_pages >= ? or live and not can_charge))
            from provider_accounts a
            where active
               or exists (select from card_payments p where p.provider_account_id = a.provider_account_id and due_at is not null)
            """;

    private static final Duration INTERVAL = Duration.ofSeconds(30);
    private static final int PURGED_PER_RUN = 20_000;
    private static final Logger log = LoggerFactory.getLogger(ProviderUpkeep.class);

    private final JdbcClient jdbc;
    private final CardQueue queue;
    private final ProviderAccountStore accounts;
    private final LostPaymentStore lost;
    private final PaidNumbers paidNumbers;
    private final SecretSeal seal;
    private final AtomicLong oldestCall;
    private final AtomicLong keysRejected;
    private final AtomicLong changesAge;
    private final AtomicLong refusing;

    ProviderUpkeep(
            JdbcClient jdbc,
            CardQueue queue,
            ProviderAccountStore accounts,
            LostPaymentStore lost,
            PaidNumbers paidNumbers,
            SecretSeal seal,
            MeterRegistry meters) {
        this.jdbc = jdbc;
        this.queue = queue;
        this.accounts = accounts;
        this.lost = lost;
        this.paidNumbers = paidNumbers;
        this.seal = seal;
        this.oldestCall = gauge(
                meters,
                "paysaga.provider.oldest.call.seconds",
                "Age of the oldest provider call without a known outcome");
        this.keysRejected =
                gauge(meters, "paysaga.provider.keys.rejected", "Provider accounts whose API key is rejected");
        this.changesAge = gauge(
                meters, "paysaga.provider.changes.age.seconds", "Longest time since a provider's changes were listed");
        this.refusing = gauge(
                meters,
                "paysaga.provider.accounts.refusing",
                "Active provider accounts that cannot charge, or whose pages keep being refused");
    }

    private static AtomicLong gauge(MeterRegistry meters, String name, String description) {
        var value = new AtomicLong();
        Gauge.builder(name, value, AtomicLong::get).description(description).register(meters);
        return value;
    }

    @Bean
    PeriodicTask providerUpkeepTask(MeterRegistry meters) {
        var age = new GaugeAge(meters, "providers");
        return PeriodicTask.polling("provider-upkeep", INTERVAL, () -> {
            run();
            age.reset();
        });
    }

    void run() {
        jdbc.sql(GAUGES).param(PageRefusals.TOO_MANY).query(row -> {
            oldestCall.set(row.getLong(1));
            keysRejected.set(row.getLong(2));
            changesAge.set(row.getLong(3));
            refusing.set(row.getLong(4));
        });
        queue.scheduleStaleBalances();
        lost.scheduleOverlooked();
        paidNumbers.refresh();
        queue.purgeEvents(PURGED_PER_RUN);
        int renewed = seal.mayReencrypt() ? accounts.reseal() : 0;
        if (renewed > 0) {
            log.info("The secrets of {} provider accounts are now encrypted with the newest key", renewed);
        }
    }
}
