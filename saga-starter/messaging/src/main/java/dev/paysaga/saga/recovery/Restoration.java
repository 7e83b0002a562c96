package dev.paysaga.saga.recovery;

import dev.paysaga.saga.AfterCommit;
import dev.paysaga.saga.recovery.PublishedLog.Lost;
import dev.paysaga.wire.ConfluentWire;
import dev.paysaga.wire.UndecodableEvent;
import io.micrometer.core.instrument.Counter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionOperations;

/** Brings a replaced database up to date from Kafka. Every step can be repeated, also by several replicas at once. */
final class Restoration {

    /** Keys restored in one transaction. */
    private static final int BATCH_SIZE = 200;

    private static final Logger log = LoggerFactory.getLogger(Restoration.class);

    private final @Nullable StateRecovery state;
    private final @Nullable DecisionRecovery decisions;
    private final @Nullable ConsumedLog consumed;
    private final PublishedLog published;
    private final MissingOutboxRows outbox;
    private final ConfluentWire wire;
    private final RecoveryWorkOrders workOrders;
    private final Counter recovered;

    Restoration(
            @Nullable StateRecovery state,
            @Nullable DecisionRecovery decisions,
            @Nullable ConsumedLog consumed,
            PublishedLog published,
            MissingOutboxRows outbox,
            ConfluentWire wire,
            RecoveryWorkOrders workOrders,
            Counter recovered) {
        this.state = state;
        this.decisions = decisions;
        this.consumed = consumed;
        this.published = published;
        this.outbox = outbox;
        this.wire = wire;
        this.workOrders = workOrders;
        this.recovered = recovered;
    }

    /** Whether the service restores state from its own events, and so cannot recover without reading them. */
    boolean needsPublishedEvents() {
        return state != null || decisions != null;
    }

    /** @throws IllegalStateException if nothing may be written to this copy of the database */
    void requireCompleteCopy() {
        outbox.requireSequence();
    }

    /** Processes the consumed events that the database lacks. */
    void catchUp(TransactionOperations transaction) {
        if (consumed != null) {
            consumed.catchUp(transaction);
        }
    }

    /** Requests that published no event leave no trace in the topics, so their loss can only be reported. */
    void reportLostRequests(Instant since, TransactionOperations transaction) {
        transaction.executeWithoutResult(status -> workOrders.databaseReplaced(since));
    }

    /** Restores the events that the service has published since this time, and the state that they prove. */
    void restorePublished(Instant since, TransactionOperations transaction) {
        ConsumedLog events = decisions == null ? null : consumed;
        published.readLost(since, events, all -> {
            for (int first = 0; first < all.size(); first += BATCH_SIZE) {
                List<Lost> some = all.subList(first, Math.min(all.size(), first + BATCH_SIZE));
                transaction.executeWithoutResult(status -> restore(some, events, since));
            }
        });
    }

    private void restore(List<Lost> batch, @Nullable ConsumedLog events, Instant since) {
        // Asked again under the fence's lock: another replica may have restored them.
        var rows = new LinkedHashMap<PublishedRecord, SpecificRecord>();
        var byKey = new LinkedHashMap<String, List<PublishedEvent>>();
        for (PublishedRecord row : outbox.missing(
                batch.stream().flatMap(lost -> lost.published().stream()).toList())) {
            if (row.isJson()) {
                // StateRecovery takes Avro events only, so the lost change can only be reported.
                outbox.add(List.of(row), List.of(row.type()));
                workOrders.requestsLost(since);
                log.error(
                        "The database lost the transaction that published {} {} with key {}. Check that its change is repeated",
                        row.type(),
                        row.id(),
                        row.key());
                continue;
            }
            decode(row).ifPresent(body -> {
                rows.put(row, body);
                byKey.computeIfAbsent(row.key(), key -> new ArrayList<>())
                        .add(new PublishedEvent(row.id(), row.cause(), row.at(), body));
            });
        }
        if (rows.isEmpty()) {
            return;
        }
        // First, so that the relay sends them before any event that the recovery itself publishes.
        outbox.add(rows);
        int count = state == null ? byKey.size() : state.recover(byKey);
        if (decisions != null) {
            Set<UUID> causes = decisions.restore(batch.stream()
                    .map(lost -> new LostHistory(
                            lost.key(),
                            byKey.getOrDefault(lost.key(), List.of()),
                            events == null ? Map.of() : events.decode(lost.received())))
                    .toList());
            if (events != null) {
                events.markProcessed(
                        batch.stream().flatMap(lost -> lost.received().stream()).toList(), causes);
            }
        }
        workOrders.requestsLost(since);
        AfterCommit.run(() -> {
            recovered.increment(count);
            log.warn("Restored {} aggregates from {} published events that the database lacked", count, rows.size());
        });
    }

    private Optional<SpecificRecord> decode(PublishedRecord row) {
        try {
            return Optional.of(wire.decode(row.record().value(), row.type().isEmpty() ? null : row.type()));
        } catch (UndecodableEvent e) {
            workOrders.notRecovered(
                    row.id(),
                    row.id(),
                    null,
                    row.type() + " with key " + row.key() + " cannot be decoded: " + e.getMessage());
            return Optional.empty();
        }
    }
}
