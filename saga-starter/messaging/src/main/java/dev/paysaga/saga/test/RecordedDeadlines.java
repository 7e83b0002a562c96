package dev.paysaga.saga.test;

import dev.paysaga.saga.deadline.Deadline;
import dev.paysaga.saga.deadline.DeadlineStore;
import dev.paysaga.saga.outbox.PreparedEvent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Deadlines in memory. It keeps the changes, so that a rollback can remove its own. */
final class RecordedDeadlines implements DeadlineStore {
    private final List<Change> changes = new CopyOnWriteArrayList<>();

    record Scheduled(Deadline deadline, PreparedEvent event) {}

    /** @param scheduled null for a removal */
    private record Change(List<String> identity, @Nullable Scheduled scheduled) {}

    /** By topic, key and name, in the order of scheduling. */
    Map<List<String>, Scheduled> pending() {
        var pending = new LinkedHashMap<List<String>, Scheduled>();
        for (Change change : changes) {
            pending.remove(change.identity());
            if (change.scheduled() != null) {
                pending.put(change.identity(), change.scheduled());
            }
        }
        return pending;
    }

    @Override
    public void put(Deadline deadline, PreparedEvent event) {
        var identity = List.of(deadline.topic(), deadline.key(), deadline.name());
        RecordedEvents.addUntilRollback(changes, new Change(identity, new Scheduled(deadline, event)));
    }

    @Override
    public boolean remove(String topic, String key, String name) {
        var identity = List.of(topic, key, name);
        boolean found = pending().containsKey(identity);
        RecordedEvents.addUntilRollback(changes, new Change(identity, null));
        return found;
    }

    void clear() {
        changes.clear();
    }
}
