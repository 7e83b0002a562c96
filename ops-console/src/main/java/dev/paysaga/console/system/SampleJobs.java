package dev.paysaga.console.system;

import dev.paysaga.reconciliation.ConsumerLag;
import dev.paysaga.wire.AdminClients;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.stereotype.Component;

/** Takes the samples for the charts; one replica takes each. */
@Component
@ConditionalOnProperty(name = "paysaga.console.samples", matchIfMissing = true)
final class SampleJobs implements SchedulingConfigurer, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(SampleJobs.class);

    private static final Duration THIN_OUT_EVERY = Duration.ofHours(1);

    /** Groups that have read everything have no lag until a topic grows, unless they are new or were reset. */
    private static final int REPEATS = 5;

    private final SampleStore samples;
    private final ServiceMeasurements services;
    private final AdminClients admins;

    private Map<TopicPartition, Long> lastEnds = Map.of();
    private Map<String, Long> lastLag = Map.of();
    private int repeats;

    SampleJobs(SampleStore samples, ServiceMeasurements services, KafkaAdmin kafka) {
        this.samples = samples;
        this.services = services;
        this.admins = new AdminClients(kafka.getConfigurationProperties());
    }

    @Override
    public void configureTasks(ScheduledTaskRegistrar registrar) {
        registrar.addFixedRateTask(this::sample, SampleStore.EVERY);
        registrar.addFixedDelayTask(samples::thinOut, THIN_OUT_EVERY);
    }

    private void sample() {
        Instant end = SampleStore.interval(Instant.now());
        Instant begin = end.minus(SampleStore.EVERY);
        try {
            if (samples.claim(begin)) {
                samples.measureOrders(begin, end);
                lag().forEach((group, records) -> samples.insert("lag." + group, begin, records));
                services.take().forEach((series, value) -> samples.insert(series, begin, value));
            }
        } catch (RuntimeException | ExecutionException | TimeoutException e) {
            admins.close();
            log.warn("Could not take the samples of {}; the charts have a gap: {}", begin, e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Map<String, Long> lag() throws ExecutionException, InterruptedException, TimeoutException {
        Admin broker = admins.shared();
        Map<TopicPartition, Long> ends = ConsumerLag.ends(broker);
        if (!ends.equals(lastEnds)
                || lastLag.values().stream().anyMatch(records -> records > 0)
                || ++repeats > REPEATS) {
            lastLag = ConsumerLag.of(broker, ends, group -> true);
            lastEnds = ends;
            repeats = 0;
        }
        return lastLag;
    }

    @Override
    public void close() {
        admins.close();
    }
}
