package dev.paysaga.saga.relay;

import dev.paysaga.saga.relay.internal.Resends;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.jspecify.annotations.Nullable;

/** Lets a relay run without the repair. */
class NothingLost implements Resends, Resends.Plan {

    @Override
    public boolean isDue() {
        return false;
    }

    @Override
    public Plan begin(@Nullable String interrupted) {
        return this;
    }

    @Override
    public List<String> watchedTopics() {
        return List.of();
    }

    @Override
    public boolean continues() {
        return true;
    }

    @Override
    public String description() {
        return "";
    }

    @Override
    public boolean acknowledged(RecordMetadata stored) {
        return true;
    }

    @Override
    public List<String> conditions() {
        return List.of();
    }

    @Override
    public boolean includes(String topic, @Nullable String key) {
        return true;
    }

    @Override
    public Map<String, String> add(String topic, Instant created) {
        return Map.of();
    }

    @Override
    public void done() {}
}
