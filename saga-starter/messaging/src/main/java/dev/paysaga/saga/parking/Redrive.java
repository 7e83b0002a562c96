package dev.paysaga.saga.parking;

import dev.paysaga.saga.parking.ParkedEvent.Status;
import dev.paysaga.saga.parking.ParkedEvents.Outcome;
import dev.paysaga.saga.parking.ParkedEvents.Release;
import dev.paysaga.wire.internal.ControlCharacters;
import java.sql.Timestamp;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.transaction.support.TransactionOperations;

/** Processes the queue of a parked event in order, one transaction for each event, until it is empty or an event fails. */
final class Redrive {

    /** How often an event is tried if the database, Kafka or the schema registry fails. */
    private static final int TRIES = 3;

    private static final Logger log = LoggerFactory.getLogger(Redrive.class);

    private final String consumer;
    private final JdbcOperations jdbc;
    private final TransactionOperations transaction;
    private final Reprocessor processor;
    private final ParkedEventTable table;
    private final ParkedEventWorkOrders workOrders;

    Redrive(
            String consumer,
            JdbcOperations jdbc,
            TransactionOperations transaction,
            Reprocessor processor,
            ParkingLot lot) {
        this.consumer = consumer;
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.processor = processor;
        this.table = lot.table();
        this.workOrders = lot.workOrders();
    }

    /** Processes this event and those behind it. */
    Release redrive(UUID first, String actor) {
        int handled = 0;
        UUID head = first;
        while (head != null) {
            Step step = processHead(head, actor);
            if (step.failed != null) {
                return new Release(Outcome.STILL_PARKED, handled, step.failed);
            }
            if (step.ended != null) {
                // A concurrent redrive of the same queue has processed this event and continues.
                return new Release(handled == 0 ? step.ended : Outcome.DONE, handled, null);
            }
            handled++;
            head = step.next;
        }
        return new Release(Outcome.DONE, handled, null);
    }

    /** Closes this event without processing it, then processes those behind it. */
    Release skip(UUID id, String actor) {
        // Before the transaction, since it may ask the schema registry.
        Optional<UUID> eventId = table.find(id).map(processor::idOf);
        Step step = Objects.requireNonNull(transaction.execute(status -> skipHead(id, eventId.orElse(id), actor)));
        if (step.ended != null) {
            return new Release(step.ended, 0, null);
        }
        return step.next == null ? new Release(Outcome.DONE, 0, null) : redrive(step.next, actor);
    }

    /**
     * Skips the records with this cause that are parked now, and processes the other events behind them.
     *
     * @return how many were skipped
     */
    long skipAll(UUID cause, String actor) {
        Timestamp began = table.now();
        long skipped = 0;
        while (true) {
            List<UUID> heads = table.heads(cause, began, ParkedEventTable.CHUNK);
            if (heads.isEmpty()) {
                return skipped;
            }
            Set<UUID> single =
                    Objects.requireNonNull(transaction.execute(status -> table.skipSingle(heads, cause, actor)));
            for (UUID head : heads) {
                if (single.contains(head)
                        || hasCause(head, cause) && skip(head, actor).outcome() != Outcome.CLOSED_BEFORE) {
                    skipped++;
                }
            }
        }
    }

    private boolean hasCause(UUID id, UUID cause) {
        return table.findSummary(id)
                .filter(event -> cause.equals(event.causeId()))
                .isPresent();
    }

    private Step processHead(UUID head, String actor) {
        for (int attempt = 1; ; attempt++) {
            try {
                return Objects.requireNonNull(transaction.execute(status -> reprocessHead(head, actor)));
            } catch (RuntimeException e) {
                if (!processor.isTransient(e) || (attempt == TRIES && processor.isConflict(e))) {
                    return Objects.requireNonNull(transaction.execute(status -> leaveParked(head, e, actor)));
                }
                if (attempt == TRIES) {
                    throw e;
                }
            }
        }
    }

    private Step reprocessHead(UUID id, String actor) {
        ParkedEvent head = table.lockHead(id);
        if (head == null) {
            return Step.ended(Outcome.CLOSED_BEFORE);
        }
        processor.reprocess(head);
        table.close(head, Status.REDRIVEN, actor);
        workOrders.close(head, actor);
        log.atLevel(head.cause() == null ? Level.INFO : Level.DEBUG)
                .log(
                        "Redrove {} (key {}), parked as {}",
                        head.place(),
                        ControlCharacters.escape(head.key()),
                        head.id());
        return Step.next(table.promoteNext(head));
    }

    /** @param eventId the id that the inbox uses for the event now, see {@link Reprocessor#idOf} */
    private Step skipHead(UUID id, UUID eventId, String actor) {
        ParkedEvent head = table.lockHead(id);
        if (head == null) {
            return Step.ended(Outcome.CLOSED_BEFORE);
        }
        insertIntoInbox(head.eventId(), head);
        insertIntoInbox(eventId, head);
        table.close(head, Status.SKIPPED, actor);
        return Step.next(table.promoteNext(head));
    }

    /** Makes the event a duplicate if it is delivered again. */
    private void insertIntoInbox(UUID eventId, ParkedEvent event) {
        jdbc.update(
                "insert into inbox (consumer, event_id, topic) values (?, ?, ?) on conflict do nothing",
                consumer,
                eventId,
                event.topic());
    }

    private Step leaveParked(UUID id, RuntimeException failure, String actor) {
        ParkedEvent head = table.lockHead(id);
        if (head == null) {
            return Step.ended(Outcome.CLOSED_BEFORE);
        }
        boolean hasOwn = workOrders.isOpen(head);
        ParkedEvent failed = head.because(processor.reason(failure), hasOwn ? null : processor.cause(failure));
        table.updateReason(failed);
        if (!Objects.equals(head.cause(), failed.cause())) {
            table.lockCauses(Stream.of(head, failed)
                    .map(ParkedEvent::causeId)
                    .filter(Objects::nonNull)
                    .toList());
            workOrders.closeCause(head, actor);
        }
        if (!hasOwn) {
            workOrders.open(List.of(failed));
        }
        ParkingLot.report(List.of(failed));
        return Step.failed(failed);
    }

    /** The result of one transaction: the next event of the queue, or why the redrive ends. */
    private record Step(
            @Nullable UUID next,
            @Nullable Outcome ended,
            @Nullable ParkedEvent failed) {

        static Step next(@Nullable UUID next) {
            return new Step(next, null, null);
        }

        static Step ended(Outcome outcome) {
            return new Step(null, outcome, null);
        }

        static Step failed(ParkedEvent event) {
            return new Step(null, null, event);
        }
    }
}
