package dev.paysaga.console.status;

import static java.util.stream.Collectors.toMap;

import dev.paysaga.console.client.OpsToken;
import dev.paysaga.console.recording.OrderIndex;
import dev.paysaga.console.status.domain.BackupStatus;
import dev.paysaga.console.status.domain.Status;
import dev.paysaga.console.system.Instance;
import dev.paysaga.console.system.SystemReader;
import dev.paysaga.wire.AdminClients;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.stereotype.Component;

/** Checks the installation in the background, so that asking for the result costs nothing. */
@Component
final class StatusJobs implements SchedulingConfigurer, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(StatusJobs.class);

    private static final Duration CHECK_EVERY = Duration.ofSeconds(10);

    /** So one slow response raises no alarm, and a check that hangs does. */
    private static final Duration GOOD_CHECK_LASTS = Duration.ofSeconds(40);

    private static final int KAFKA_SECONDS = 5;

    private final SystemReader system;
    private final OpsToken token;
    private final OrderIndex orders;
    private final BackupJobs backups;
    private final DiskJobs disk;
    private final AdminClients admins;

    private volatile @Nullable Status latest;
    private volatile long goodUntilNanos = System.nanoTime();

    StatusJobs(
            SystemReader system,
            OpsToken token,
            OrderIndex orders,
            BackupJobs backups,
            DiskJobs disk,
            KafkaAdmin kafka) {
        this.system = system;
        this.token = token;
        this.orders = orders;
        this.backups = backups;
        this.disk = disk;
        this.admins = new AdminClients(kafka.getConfigurationProperties());
    }

    @Override
    public void configureTasks(ScheduledTaskRegistrar registrar) {
        registrar.addFixedDelayTask(this::check, CHECK_EVERY);
    }

    boolean isGood() {
        return System.nanoTime() - goodUntilNanos < 0;
    }

    /** Null before the first check. */
    @Nullable
    Status latest() {
        return latest;
    }

    void check() {
        var failing = new ArrayList<String>();
        Instant timedOutAt = null;
        BackupStatus backup = null;
        try {
            failing.addAll(unhealthyServices());
            timedOutAt = orders.lastTimeout();
            backup = backups.read();
        } catch (RuntimeException e) {
            log.debug("Could not check the installation", e);
            failing.add("console");
        }
        if (!kafkaResponds()) {
            failing.add("Kafka");
        }
        var status = new Status(Instant.now(), failing, timedOutAt, disk.measure(), backup);
        List<String> problems = status.problems();
        if (problems.isEmpty()) {
            goodUntilNanos = System.nanoTime() + GOOD_CHECK_LASTS.toNanos();
        }
        if (!problems.equals(latest instanceof Status before ? before.problems() : List.of())) {
            log.info("Status: {}", problems.isEmpty() ? "All is well." : String.join(" ", problems));
        }
        latest = status;
    }

    private List<String> unhealthyServices() {
        var healthy = system.read(token.get()).instances().stream()
                .collect(toMap(
                        Instance::service,
                        replica -> replica.status() == Instance.Status.UP,
                        Boolean::logicalOr,
                        LinkedHashMap::new));
        healthy.values().removeIf(up -> up);
        return List.copyOf(healthy.keySet());
    }

    /** A service without orders has nothing to publish, and may not notice that Kafka is gone. */
    private boolean kafkaResponds() {
        try {
            admins.shared().describeCluster().clusterId().get(KAFKA_SECONDS, TimeUnit.SECONDS);
            return true;
        } catch (ExecutionException | TimeoutException | RuntimeException e) {
            admins.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    @Override
    public void close() {
        admins.close();
    }
}
