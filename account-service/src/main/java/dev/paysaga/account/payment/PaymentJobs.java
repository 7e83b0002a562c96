package dev.paysaga.account.payment;

import dev.paysaga.account.shared.AccountProperties;
import dev.paysaga.saga.PeriodicTask;
import dev.paysaga.saga.inbox.Lane;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntUnaryOperator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The jobs about payments. Those about refunds and holds use the connections of the compensations, which requests and forward events cannot exhaust. */
@Configuration(proxyBeanMethods = false)
public final class PaymentJobs {

    private static final int BATCH_SIZE = 100;

    @Bean
    static PeriodicTask refundAttemptsTask(DueRefunds refunds, AccountProperties properties) {
        Duration poll = properties.refundPoll();
        return PeriodicTask.backingOff("refund-attempts", poll, poll.plusSeconds(1), () -> {
            var tried = new AtomicInteger();
            drain(limit -> {
                int batch = refunds.retry(limit);
                tried.addAndGet(batch);
                return batch;
            });
            return tried.get() > 0;
        });
    }

    @Bean
    static PeriodicTask overdueHoldsTask(OverdueHolds holds, AccountProperties properties) {
        return PeriodicTask.polling("overdue-holds", properties.holdPoll(), () -> drain(holds::openWorkOrders));
    }

    @Bean
    static PeriodicTask payerRetentionTask(PaymentPayers payers, AccountProperties properties) {
        return PeriodicTask.polling("payer-retention", Duration.ofHours(1), () -> {
            if (properties.payerRetention() instanceof Duration kept) {
                PeriodicTask.drain(
                        BATCH_SIZE, limit -> payers.eraseBefore(Instant.now().minus(kept), limit));
            }
        });
    }

    /** One job at a time, so that the other connections remain for compensating events. */
    public static synchronized void drain(IntUnaryOperator batch) {
        Lane.COMPENSATION.run(() -> PeriodicTask.drain(BATCH_SIZE, batch));
    }
}
