package dev.paysaga.chaos;

import dev.paysaga.chaos.clients.Concurrently;
import dev.paysaga.chaos.clients.ShopClient;
import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.client.Merchant;
import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.StackFailure;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Measures the recovery after a fault: the time until a new order is PAID, which needs all services, databases and the broker. Later faults
 * can prolong it.
 */
final class RecoveryProbe {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final int CONCURRENT_PROBES = 10;

    /** The {@code status} member of the problem for an order that a failover has lost. */
    private static final String LOST = "404";

    /** A canceling order is final for the probe: its compensation can wait behind others without an outage. */
    private static final Set<String> DECIDED = Set.of("PAID", "CANCELING", "CANCELED", LOST);

    private final String merchantId;
    private final Merchant merchant;
    private final AtomicInteger probes = new AtomicInteger();

    RecoveryProbe(Services services, String merchantId) {
        this.merchantId = merchantId;
        this.merchant = services.merchant(merchantId);
    }

    void prepare() {
        merchant.openMerchantAccount("shop", ShopClient.CURRENCY);
        merchant.openWallet("probe", ShopClient.CURRENCY, 1_000_000_000L);
        merchant.receive("probe", "first", 1_000_000_000L);
    }

    /** @param measured a result of {@link #measure} */
    static String describe(Duration measured) {
        String outcome = paid(measured) ? "recovered after %5.1f s" : "no order paid within %.0f s";
        return String.format(Locale.ROOT, outcome, measured.toMillis() / 1e3);
    }

    /** @param measured a result of {@link #measure} */
    static boolean paid(Duration measured) {
        return !measured.equals(TIMEOUT);
    }

    /** The time until several orders are paid and notified. A single one could miss the partitions of a killed replica. */
    Duration measureTakeover(Databases databases) {
        long begin = System.nanoTime();
        var times = new ConcurrentLinkedQueue<Duration>();
        Concurrently.run(Collections.<Runnable>nCopies(CONCURRENT_PROBES, () -> times.add(measure())));
        return times.stream().allMatch(RecoveryProbe::paid) && Await.holds(TIMEOUT, () -> allNotified(databases))
                ? Duration.ofNanos(System.nanoTime() - begin)
                : TIMEOUT;
    }

    private boolean allNotified(Databases databases) {
        try {
            return databases.number(
                            "notification",
                            "select count(*) from notifications where merchant_id = '" + merchantId + "'")
                    >= probes.get();
        } catch (SQLException e) {
            throw new StackFailure("Cannot read the notifications: " + e.getMessage(), e);
        }
    }

    /** Places orders until one is paid; returns the time limit if none is. */
    Duration measure() {
        long begin = System.nanoTime();
        while (true) {
            Duration taken = Duration.ofNanos(System.nanoTime() - begin);
            if (taken.compareTo(TIMEOUT) > 0) {
                return TIMEOUT;
            }
            String body =
                    Merchant.order("p-" + probes.incrementAndGet(), "probe", ShopClient.CURRENCY, "probe", 1, 100);
            try {
                String orderId = merchant.place(body).text("orderId");
                Answer order = merchant.await(orderId, DECIDED, TIMEOUT.minus(taken));
                if (order.text("status").equals("PAID")) {
                    return Duration.ofNanos(System.nanoTime() - begin);
                }
            } catch (IllegalStateException noAnswer) {
                // try again until the time limit
            }
        }
    }
}
