package dev.paysaga.chaos.verdict;

import dev.paysaga.cli.events.Tail;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.events.PaymentSaga;
import dev.paysaga.reconciliation.Difference;
import dev.paysaga.wire.ConfluentWire;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.avro.specific.SpecificRecord;

/**
 * Checks that a new consumer can decode the topics. Running services cache their schemas, so their results do not show what the registry
 * has lost.
 */
public final class SchemaAudit {

    private SchemaAudit() {}

    /**
     * One difference for each type of event that is affected.
     *
     * @param merchants the common prefix of the merchants' names
     */
    public static List<Difference> of(PaymentSystem system, String merchants) {
        var bySubject = new TreeMap<String, Difference>();
        try (var tail = new Tail(
                ConfluentWire.of(system.registryUrl()), system.bootstrapServers(), PaymentSaga.topics(), true)) {
            tail.readToEnd(
                    seen -> check(seen, merchants).ifPresent(found -> bySubject.putIfAbsent(found.subject(), found)));
        } catch (IllegalArgumentException missing) {
            return List.of(new Difference("topic-missing", "kafka", String.valueOf(missing.getMessage())));
        }
        return List.copyOf(bySubject.values());
    }

    static Optional<Difference> check(Tail.Seen seen, String merchants) {
        String key = seen.key();
        if (new PaymentSaga().isOpen(seen.topic()) && (key == null || !key.startsWith(merchants))) {
            // Other systems write requests and commands, which may be invalid.
            return Optional.empty();
        }
        if (seen.isFromOtherSender()) {
            return Optional.empty();
        }
        String subject = seen.topic() + " " + seen.declaredType();
        SpecificRecord event = seen.event();
        if (event == null) {
            return Optional.of(new Difference("schema-lost", subject, String.valueOf(seen.problem())));
        }
        String decoded = event.getSchema().getFullName();
        // Services send the simple name, the command line the full one.
        return decoded.equals(seen.declaredType()) || seen.type().equals(seen.declaredType())
                ? Optional.empty()
                : Optional.of(new Difference("schema-id-reused", subject, "it is decoded as " + decoded));
    }
}
