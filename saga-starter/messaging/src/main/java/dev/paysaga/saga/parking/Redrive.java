package dev.paysaga.saga.parking;

import dev.paysaga.saga.jdbc.RoundTrip;
import dev.paysaga.saga.parking.ParkedEvent.Status;
import dev.paysaga.saga.parking.ParkedEvents.Outcome;
import dev.paysaga.saga.parking.ParkedEvents.Release;
import dev.paysaga.saga.parking.Reprocessor.Attempt;
import dev.paysaga.wire.internal.ControlCharacters;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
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

    private static final int TRIES_IN_CONFLICTS = 9;

    /** Held events that are read at once. When so many have failed temporarily, the others wait for the next run. */
    private static final int HELD_AT_ONCE = 100;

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
            Step step = processHead(head, actor, false);
            if (step.failed != null) {
                return new Release(Outcome.STILL_PARKED, handled, step.failed);
            }
            if (step.ended != null) {
                // A concurrent redrive of the same queue has processed this event and continues.
                return new Release(handled == 0 ? step.ended : Outcome.DONE, handled, null);
            }
            handled += step.handled;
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

    /**
     * Continues the queues that wait for a handler of this replica. Each step marks the next event, so any replica can take over.
     *
     * @return whether an event was processed
     */
    boolean continueHeld() {
        var stalled = new ArrayList<UUID>();
        int steps = 0;
        List<UUID> heads;
        do {
            heads = table.held(processor.handlers(), stalled, HELD_AT_ONCE);
            for (UUID head : heads) {
                if (Thread.currentThread().isInterrupted()) {
                    return false;
                }
                try {
                    table.find(head).ifPresent(this::processHeld);
                    steps++;
                } catch (RuntimeException e) {
                    if (stalled.isEmpty() && !Thread.currentThread().isInterrupted() && !processor.isConflict(e)) {
                        log.warn("Could not process held event {}; this is retried: {}", head, processor.reason(e));
                    }
                    stalled.add(head);
                }
            }
        } while (!heads.isEmpty() && stalled.size() < HELD_AT_ONCE);
        return steps > 0;
    }

    private void processHeld(ParkedEvent event) {
        UUID id = event.id();
        Attempt attempt = (start, parkBecause) -> {
            if (parkBecause == null) {
                process(id, start, consumer, true);
            } else {
                transaction.execute(status -> leaveParked(id, parkBecause, null, consumer));
            }
        };
        if (!processor.retryAsNew(event, attempt)) {
            processHead(id, consumer, true);
        }
    }

    /** @param held whether no operator has asked for it, who would see a failure and could try again */
    private Step processHead(UUID head, String actor, boolean held) {
        for (int attempt = 1; ; attempt++) {
            try {
                int races = attempt - 1;
                return process(
                        head,
                        table.find(head)
                                .map(event -> processor.isolation(event, races))
                                .orElse(null),
                        actor,
                        held);
            } catch (RuntimeException e) {
                boolean last = attempt >= (processor.isConflict(e) ? TRIES_IN_CONFLICTS : TRIES);
                if (processor.isTransient(e) ? last && processor.isConflict(e) : last || !held) {
                    return Objects.requireNonNull(transaction.execute(
                            status -> leaveParked(head, processor.reason(e), processor.cause(e), actor)));
                }
                if (last) {
                    throw e;
                }
            }
        }
    }

    /**
     * A transaction with a single snapshot would miss an event that is queued meanwhile. So it only processes the event, and a second one
     * continues the queue. After a crash between them, the next redrive finds the event in the inbox.
     *
     * @param start as {@link Reprocessor#isolation}
     */
    private Step process(UUID id, @Nullable Consumer<RoundTrip> start, String actor, boolean held) {
        boolean processed = start != null
                && Boolean.TRUE.equals(transaction.execute(status -> {
                    new RoundTrip(jdbc).write(start);
                    return table.lockHead(id) instanceof ParkedEvent head && processor.reprocess(head);
                }));
        return Objects.requireNonNull(transaction.execute(status -> reprocessHead(id, processed, actor, held)));
    }

    private Step reprocessHead(UUID id, boolean processed, String actor, boolean held) {
        ParkedEvent head = table.lockHead(id);
        if (head == null) {
            return Step.ended(Outcome.CLOSED_BEFORE);
        }

        boolean handled;
        try {
            handled = processed || processor.reprocess(head);
        } catch (MissingHandler missing) {
            return hold(head, missing, actor, !held);
        }
        if (handled) {
            table.close(head, Status.REDRIVEN, actor);
            log.atLevel(head.cause() == null && !held ? Level.INFO : Level.DEBUG)
                    .log(
                            "Redrove {} (key {}), parked as {}",
                            head.place(),
                            ControlCharacters.escape(head.key()),
                            head.id());
        } else {
            insertIntoInbox(head.eventId(), head);
            // Without its cause, so that it does not keep a shared work order open.
            table.updateReason(head.because("its handler is listed in saga.handlers.removed", null));
            table.close(head, Status.SKIPPED, actor);
            log.info(
                    "Dropped {} (key {}), whose handler was removed",
                    head.place(),
                    ControlCharacters.escape(head.key()));
        }
        workOrders.close(head, actor);

        UUID next = table.promoteNext(head);
        if (held && next != null) {
            table.hold(Map.of(next, ParkedEventTable.ANY_HANDLER));
        }
        return new Step(handled ? 1 : 0, next, null, null);
    }

    /** @param report whether it needs a work order */
    private Step hold(ParkedEvent head, MissingHandler missing, String actor, boolean report) {
        ParkedEvent waiting = head.because(missing.reason(), head.cause());
        table.updateReason(waiting);
        Step step =
                report ? leaveParked(head.id(), missing.reason(), missing.sharedCause(), actor) : Step.failed(waiting);
        table.hold(Map.of(head.id(), missing.handler()));
        return step;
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

    private Step leaveParked(UUID id, String reason, @Nullable String cause, String actor) {
        ParkedEvent head = table.lockHead(id);
        if (head == null) {
            return Step.ended(Outcome.CLOSED_BEFORE);
        }
        boolean hasOwn = workOrders.isOpen(head);
        ParkedEvent failed = head.because(reason, hasOwn ? null : cause);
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
            if (cause == null || !cause.equals(head.cause())) {
                processor.countParked();
            }
        }
        ParkingLot.report(List.of(failed));
        return Step.failed(failed);
    }

    /** The result of one transaction: the next event of the queue, or why the redrive ends. */
    private record Step(
            int handled,
            @Nullable UUID next,
            @Nullable Outcome ended,
            @Nullable ParkedEvent failed) {

        static Step next(@Nullable UUID next) {
            return new Step(0, next, null, null);
        }

        static Step ended(Outcome outcome) {
            return new Step(0, null, outcome, null);
        }

        static Step failed(ParkedEvent event) {
            return new Step(0, null, null, event);
        }
    }
}
