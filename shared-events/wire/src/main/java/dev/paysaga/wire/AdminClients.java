package dev.paysaga.wire;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Kafka admin clients that stay quiet in an outage. With Kafka's default recovery strategy, a client without a reachable broker
 * rebootstraps in a loop and logs each attempt. These clients do not rebootstrap, so {@link #close} a shared one after a failure.
 */
public final class AdminClients implements AutoCloseable {

    static {
        // These load hundreds of classes. Otherwise the first request does that, within its time limit and while all
        // other threads of a service start, and on a busy machine it times out although the broker is up.
        ApiKeys.clientApis();
        Errors.forCode((short) 0);
    }

    private final Map<String, Object> settings;
    private @Nullable Admin shared;

    public AdminClients(Map<String, Object> settings) {
        this.settings = new HashMap<>(settings);
    }

    /** A client for one task; the caller closes it. */
    public static Admin create(Map<String, Object> settings) {
        var quiet = new HashMap<>(settings);
        quiet.putIfAbsent(CommonClientConfigs.METADATA_RECOVERY_STRATEGY_CONFIG, "none");
        return Admin.create(quiet);
    }

    /** The same client until {@link #close}; after that a new one, which starts from the bootstrap servers. */
    public synchronized Admin shared() {
        if (shared == null) {
            shared = create(settings);
        }
        return shared;
    }

    @Override
    public synchronized void close() {
        if (shared != null) {
            shared.close(Duration.ZERO);
            shared = null;
        }
    }
}
