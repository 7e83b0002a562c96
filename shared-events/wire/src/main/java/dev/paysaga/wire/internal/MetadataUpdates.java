package dev.paysaga.wire.internal;

import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.ClusterResource;
import org.apache.kafka.common.ClusterResourceListener;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Notices when consumers may have moved to a recreated topic. Kafka's consumer continues there at its old offsets, and does not expose the
 * topic's id. But it must update its metadata first, and it reports that to its deserializers.
 */
public final class MetadataUpdates extends ByteArrayDeserializer implements ClusterResourceListener {

    private final AtomicLong updates = new AtomicLong();
    private volatile long checked;

    @Override
    public void onUpdate(ClusterResource cluster) {
        updates.incrementAndGet();
    }

    /** Runs the check, unless one that began after the last update has succeeded. */
    public void ifUnchecked(Runnable check) {
        long seen = updates.get();
        if (seen != checked) {
            check.run();
            checked = seen;
        }
    }
}
