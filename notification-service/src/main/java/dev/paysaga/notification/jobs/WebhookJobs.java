package dev.paysaga.notification.jobs;

import dev.paysaga.notification.DeliveryService;
import dev.paysaga.notification.FailingEndpoints;
import dev.paysaga.notification.store.DeliveryStore;
import dev.paysaga.notification.store.EndpointStore;
import dev.paysaga.notification.store.SecretStore;
import dev.paysaga.saga.PeriodicTask;
import dev.paysaga.saga.PeriodicTask.FirstRun;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.transaction.support.TransactionOperations;

/** What is done about endpoints and old deliveries from time to time. Every replica does it; the database keeps it to once. */
@Configuration(proxyBeanMethods = false)
final class WebhookJobs {

    private static final Duration KEEP_DELIVERIES = Duration.ofDays(30);

    /** In one transaction, so that a large clean-up blocks nothing for long. */
    private static final int DELETED_AT_ONCE = 1_000;

    private static final long MOST_WAITING = 100_000;

    private static final Logger log = LoggerFactory.getLogger(WebhookJobs.class);

    @Bean
    PeriodicTask failingEndpointsTask(
            FailingEndpoints failing, DeliveryService deliveries, TransactionOperations transaction) {
        return new PeriodicTask("failing-endpoints", Duration.ofSeconds(30), FirstRun.AFTER_START, () -> {
            List<UUID> disabled = transaction.execute(status -> failing.disable());
            disabled.forEach(endpoint -> log.warn("Webhook endpoint {} has failed for days and is disabled", endpoint));
            transaction.executeWithoutResult(status -> failing.reviewBacklogs(MOST_WAITING));
            transaction.executeWithoutResult(status -> deliveries.recoverNotifyUrls());
            transaction.executeWithoutResult(status -> failing.updateWorkOrders());
        });
    }

    @Bean
    PeriodicTask webhookRetentionTask(
            DeliveryStore deliveries,
            EndpointStore endpoints,
            SecretStore secrets,
            FailingEndpoints failing,
            TransactionOperations transaction) {
        return new PeriodicTask("webhook-retention", Duration.ofMinutes(1), FirstRun.AFTER_START, () -> {
            // After a long stop, a delivery can be old before it has a work order.
            transaction.executeWithoutResult(status -> failing.updateWorkOrders());
            PeriodicTask.drain(DELETED_AT_ONCE, limit -> deliveries.purge(KEEP_DELIVERIES, limit));
            endpoints.purge();
            secrets.deleteExpired();
        });
    }

    /** After a change of keys, so that the old one can go. */
    @Bean
    PeriodicTask secretRenewalTask(SecretStore secrets) {
        return new PeriodicTask("secret-renewal", Duration.ofMinutes(5), FirstRun.AFTER_START, () -> {
            int renewed = secrets.renew();
            if (renewed > 0) {
                log.info("{} webhook secrets are encrypted with the newest key", renewed);
            }
        });
    }

    @Bean
    PeriodicTask webhookGaugesTask(WebhookMetrics metrics) {
        return new PeriodicTask("webhook-gauges", Duration.ofSeconds(10), FirstRun.AFTER_START, metrics::refresh);
    }
}
