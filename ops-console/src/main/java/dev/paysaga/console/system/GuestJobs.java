package dev.paysaga.console.system;

import dev.paysaga.console.client.OpsToken;
import dev.paysaga.console.client.ServiceClient;
import dev.paysaga.console.shared.GuestProperties;
import dev.paysaga.console.system.SystemReader.Backlog;
import dev.paysaga.saga.PeriodicTask;
import dev.paysaga.wire.AdminClients;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.stereotype.Component;

/**
 * Looks for a {@link Guest}, and has the pages call it while it runs.
 *
 * <p>Other programs may use its ports. So the console connects to them only if Kafka has the consumer group of a further service, and
 * sends a token only after a health report of the starter.
 */
@Component
public final class GuestJobs implements AutoCloseable {

    private static final Duration CHECK_EVERY = Duration.ofSeconds(3);
    private static final int KAFKA_SECONDS = 5;

    private static final Pattern LANE_GROUP = Pattern.compile("(.+)\\.(forward|compensation)");

    /** The name becomes part of URLs. */
    private static final Pattern NAME = Pattern.compile("\\w[\\w.-]{0,63}");

    /** For a service whose name cannot be read or used. */
    private static final String UNNAMED = "guest";

    private final GuestProperties properties;
    private final InstanceClient instances;
    private final ServiceClient services;
    private final OpsToken token;
    private final AdminClients admins;

    private volatile @Nullable Guest guest;

    GuestJobs(
            GuestProperties properties,
            InstanceClient instances,
            ServiceClient services,
            OpsToken token,
            KafkaAdmin kafka) {
        this.properties = properties;
        this.instances = instances;
        this.services = services;
        this.token = token;
        this.admins = new AdminClients(kafka.getConfigurationProperties());
    }

    @Bean
    @ConditionalOnProperty("paysaga.console.guest.url")
    PeriodicTask guestCheckTask() {
        return PeriodicTask.polling("guest-check", CHECK_EVERY, () -> check(Instant.now()));
    }

    /** Null if none has run lately. */
    public @Nullable Guest guest() {
        return guest;
    }

    synchronized void check(Instant now) {
        Guest next = guest == null && !hasFurtherConsumer() ? null : read(guest, now);
        // A service that the settings also list by name is shown like Paysaga's own.
        if (next != null && (next.isForgotten(now) || services.configured().contains(next.name()))) {
            next = null;
        }
        services.useGuest(next == null || next.isStopped() ? null : next.name());
        guest = next;
    }

    private @Nullable Guest read(@Nullable Guest known, Instant now) {
        URI management = Objects.requireNonNull(properties.managementUrl());
        Instance health = instances.read(known == null ? UNNAMED : known.name(), management);
        if (health.relay() != null || !health.lanes().isEmpty()) {
            boolean isNamed =
                    known != null && !known.isStopped() && !known.name().equals(UNNAMED);
            return new Guest(isNamed ? health : health.named(askForName()), now);
        }
        if (known == null) {
            return null;
        }
        boolean hangs = !known.isStopped() && health.status() == Instance.Status.DOWN && health.mayRun();
        return new Guest(hangs ? health : Instance.down(known.name(), health.address(), null), known.respondedAt());
    }

    private String askForName() {
        Backlog statement = services.getFromGuest(SystemReader.STATEMENT, Backlog.class, token.get())
                .value();
        String name = statement == null ? null : statement.service();
        return name != null && NAME.matcher(name).matches() ? name : UNNAMED;
    }

    private boolean hasFurtherConsumer() {
        try {
            return admins.shared().listGroups().all().get(KAFKA_SECONDS, TimeUnit.SECONDS).stream()
                    .map(group -> LANE_GROUP.matcher(group.groupId()))
                    .filter(Matcher::matches)
                    .anyMatch(group -> !services.configured().contains(group.group(1)));
        } catch (ExecutionException | TimeoutException e) {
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
