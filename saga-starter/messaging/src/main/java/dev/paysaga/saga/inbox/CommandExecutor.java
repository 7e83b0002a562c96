package dev.paysaga.saga.inbox;

import dev.paysaga.saga.ImpossibleTransition;
import dev.paysaga.saga.outbox.Announcement;
import dev.paysaga.saga.outbox.Outbox;
import dev.paysaga.wire.EventRoute;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.avro.specific.SpecificRecord;

/** Executes commands that came over HTTP, by the same reactions of the {@link Participant} as those from Kafka. */
public final class CommandExecutor {

    private final List<Participant<?>> participants;
    private final Outbox outbox;

    /** Of several participants, each one with work orders gets every command, as it would from Kafka. */
    CommandExecutor(List<Participant<?>> all, Outbox outbox) {
        this.participants = all.stream()
                .filter(one -> all.size() == 1 || !one.workOrderKinds().isEmpty())
                .toList();
        this.outbox = outbox;
    }

    /** The kinds of work orders that the participant's reactions decide about. */
    public Set<String> workOrderKinds() {
        return participants.stream()
                .flatMap(one -> one.workOrderKinds().stream())
                .collect(Collectors.toSet());
    }

    /**
     * Executes a command in the caller's transaction, and returns the events that it has published.
     *
     * @param id new for every command; the ids of the announced events derive from it
     * @throws ImpossibleTransition if the command is impossible in the present state; the transaction is to be rolled back
     */
    public List<SpecificRecord> execute(UUID id, SpecificRecord command, EventRoute route) {
        var received = new ReceivedEvent(id, command, route.topic(), route.aggregateId(), null);
        var events = new ArrayList<SpecificRecord>();
        participants.forEach(participant -> events.addAll(react(participant, received)));
        outbox.append(Announcement.of(id, events));
        return events;
    }

    private static <W> List<? extends SpecificRecord> react(Participant<W> participant, ReceivedEvent command) {
        W state = participant.load(List.of(command));
        List<? extends SpecificRecord> events = participant.react(command, state);
        participant.save(state);
        return events;
    }
}
