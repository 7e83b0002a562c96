package dev.paysaga.cli.events;

import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.events.Publisher.Receipt;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Sql;
import dev.paysaga.cli.processes.StackFailure;
import dev.paysaga.events.PaymentSaga;
import dev.paysaga.reconciliation.ConsumerGroups;
import dev.paysaga.wire.ConfluentWire;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;

/** Copies of a service's events, with the consumers whose inboxes have their ids before the copies are published. */
final class Duplicates {

    private final Databases databases;
    private final String topic;
    private final List<Outgoing> records;

    /** The ids in each service's inbox. */
    private final Map<String, Set<String>> known = new TreeMap<>();

    Duplicates(Databases databases, String topic, List<Outgoing> records) throws SQLException {
        this.databases = databases;
        this.topic = topic;
        this.records = records;
        for (String service :
                records.stream().flatMap(this::consumers).distinct().toList()) {
            var ids = new HashSet<String>();
            query(
                    service,
                    "select event_id from inbox where consumer = '" + service + "' and event_id = any(?::uuid[])",
                    row -> ids.add(row.getString(1)));
            known.put(service, ids);
        }
    }

    /**
     * An edited line of {@code tail} has the service's source, so its consumers would apply it.
     *
     * @throws StackFailure if a consumer would apply a record with that source, and the service's outbox lacks that very event
     */
    void requireOriginals(String source, ConfluentWire wire) throws SQLException {
        String producer = source.substring(source.lastIndexOf('/') + 1);
        var published = new HashMap<String, SpecificRecord>();
        query(
                producer,
                "select id, payload from outbox where id = any(?::uuid[])",
                row -> published.put(row.getString(1), wire.decode(row.getBytes(2))));
        for (Outgoing record : records) {
            boolean dropped = consumers(record)
                    .allMatch(service -> known.getOrDefault(service, Set.of()).contains(record.id()));
            if (record.source().equals(source)
                    && !dropped
                    && !Objects.equals(record.event(), published.get(record.id()))) {
                throw new StackFailure("The outbox of " + producer + "-service has no such " + record.type()
                        + ", so it would be applied as a new event. "
                        + new PaymentSaga().requestInsteadOf(record.type()).orElseThrow()
                        + ". To play that service, add --as " + producer + ". Nothing was published.");
            }
        }
    }

    /** Waits until each consumer has read its duplicates, and prints their number. */
    void report(List<Receipt> receipts, Consumer<String> progress) throws SQLException {
        for (var inbox : known.entrySet()) {
            List<Receipt> dropped = IntStream.range(0, records.size())
                    .filter(i -> inbox.getValue().contains(records.get(i).id()))
                    .mapToObj(receipts::get)
                    .toList();
            if (!dropped.isEmpty()) {
                try (Connection database = databases.connect(inbox.getKey())) {
                    new Positions(database, inbox.getKey(), topic).await(dropped, progress);
                }
                Terminal.OUT.println(inbox.getKey() + "-service dropped " + dropped.size()
                        + (dropped.size() == 1
                                ? " duplicate: its inbox has that id."
                                : " duplicates: its inbox has their ids."));
            }
        }
    }

    private Stream<String> consumers(Outgoing record) {
        return ConsumerGroups.handling(topic, record.type()).stream()
                .map(group -> group.substring(0, group.indexOf('.')));
    }

    /** @param query takes the records' ids */
    private void query(String service, String query, Sql.Row reader) throws SQLException {
        Object wanted = records.stream()
                .map(Outgoing::id)
                .filter(id -> id.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}"))
                .toArray(String[]::new);
        try (Connection database = databases.connect(service)) {
            Sql.each(database, query, List.of(wanted), reader);
        }
    }
}
