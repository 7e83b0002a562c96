package dev.paysaga.reconciliation;

import dev.paysaga.reconciliation.EventLog.Progress;
import dev.paysaga.reconciliation.StatementRows.OutboxRow;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Checks for one window that each event of an outbox is in its topic, and each event of a topic in the inboxes of its consumers.
 *
 * <p>It also finds the orders in flight: one of their events is not in its topic yet, or a consumer has not handled it yet. The
 * statements are snapshots of different moments, so an order is compared only if nothing happened to it between them.
 *
 * <p>Offsets are read first, then the statements, then the topics. Therefore:
 *
 * <ul>
 *   <li>an event that was in its topic before the statements must be in its outbox;
 *   <li>an event whose offsets a consumer had all committed must be in the inbox of that consumer;
 *   <li>an event that its outbox marks as relayed must be in its topic.
 * </ul>
 */
final class EventCheck {

    /** One day less than the retention of an outbox; inboxes and topics keep events longer. */
    private static final Duration COMPARED = Duration.ofDays(2);

    /** Inboxes delete events by the start of the saga, after more than this time. */
    private static final Duration IN_INBOX = Duration.ofDays(7);

    private final StatementRows rows;
    private final Progress before;
    private final Map<UUID, PublishedEvent> published = new HashMap<>();

    /** The further positions of events that were published again. */
    private final Map<UUID, List<PublishedEvent>> copies = new HashMap<>();

    private final Instant now;
    private final Findings findings;
    private final Set<String> inFlight = new HashSet<>();

    EventCheck(
            StatementRows rows, Progress before, Collection<PublishedEvent> published, Instant now, Findings findings) {
        this.rows = rows;
        this.before = before;
        this.now = now;
        this.findings = findings;
        // Partitions are read in any order, and a copy can be in another partition than its original.
        // Another sender's copy never counts as the original.
        published.stream()
                .sorted(Comparator.comparing(
                                (PublishedEvent event) -> event.service().isEmpty())
                        .thenComparing(event -> !before.contained(event)))
                .forEach(this::add);
    }

    private void add(PublishedEvent event) {
        if (published.putIfAbsent(event.id(), event) != null) {
            copies.computeIfAbsent(event.id(), id -> new ArrayList<>()).add(event);
        }
    }

    /** @return the keys of events in flight: order ids */
    Set<String> run() {
        rows.outboxes.values().forEach(this::announced);
        published.values().forEach(this::published);
        rows.inboxes.forEach((service, heard) -> heard.values().forEach(event -> heard(service, event)));
        findings.count("events in the outboxes", rows.outboxes.size());
        findings.count(
                "distinct events in the topics",
                published.values().stream()
                        .filter(event -> Statements.SERVICES.contains(event.service()))
                        .count());
        return inFlight;
    }

    private void announced(OutboxRow row) {
        PublishedEvent event = published.get(row.id());
        if (event == null) {
            if (!row.relayed()) {
                inFlight.add(row.key());
            } else if (isRecent(row.at())) {
                differ(
                        "event-lost",
                        row.id(),
                        row.type() + " of " + row.key() + " is in the outbox of " + row.service() + " for "
                                + row.topic() + ", and not in Kafka");
            }
        } else if (!event.topic().equals(row.topic())) {
            differ(
                    "event-in-another-topic",
                    row.id(),
                    row.type() + " of " + row.key() + " was meant for " + row.topic() + ", and is in " + event.topic());
        }
    }

    private void published(PublishedEvent event) {
        if (!before.contained(event)) {
            inFlight.add(event.key());
            return;
        }
        if (!Statements.SERVICES.contains(event.service())) {
            return;
        }
        if (!rows.outboxes.containsKey(event.id()) && isRecent(event.time())) {
            differ(
                    "event-without-outbox-row",
                    event.id(),
                    event.type() + " of " + event.key() + " is in " + event.topic() + ", and not in the outbox of "
                            + event.service());
        }
        ConsumerGroups.handling(event.topic(), event.type()).forEach(group -> listened(group, event));
        if (event.type().equals("OrderPlaced") || event.type().equals("OrderQueued")) {
            placed(event);
        }
    }

    private void listened(String group, PublishedEvent event) {
        String service = ConsumerGroups.service(group);
        if (rows.inboxes.getOrDefault(service, Map.of()).containsKey(event.id())
                || rows.parked.getOrDefault(service, Set.of()).contains(event.id())) {
            return;
        }
        if (!before.hadHandled(group, event) || hasUnreadCopy(group, event)) {
            // At any age: refunds and disputes arrive months after their order.
            inFlight.add(event.key());
        } else if (!ConsumerGroups.mayHaveSkipped(group, event.type())
                && isRecent(event.time())
                && Window.time(event.id()).isAfter(now.minus(IN_INBOX))) {
            differ(
                    "event-not-heard",
                    event.id(),
                    event.type() + " of " + event.key() + " is in " + event.topic() + ", " + service
                            + " has done with it, and it is not in its inbox");
        }
    }

    private boolean hasUnreadCopy(String group, PublishedEvent event) {
        return copies.getOrDefault(event.id(), List.of()).stream()
                .anyMatch(copy -> copy.topic().equals(event.topic()) && !before.hadHandled(group, copy));
    }

    private void placed(PublishedEvent event) {
        UUID order = StatementRows.uuid(event.key());
        if (order != null && !rows.orders.containsKey(order)) {
            findings.add("order-missing", order, null, event.type() + " " + event.id() + " is in " + event.topic());
        }
    }

    private void heard(String service, StatementRows.InboxRow event) {
        // A skipped record had no effect, and may have had no event id.
        if (!event.skipped() && !published.containsKey(event.id()) && isRecent(event.at())) {
            differ(
                    "event-heard-and-not-published",
                    event.id(),
                    "it is in the inbox of " + service + ", and not in " + event.topic());
        }
    }

    private boolean isRecent(Instant time) {
        return time.isAfter(now.minus(COMPARED));
    }

    private void differ(String rule, UUID event, String detail) {
        findings.add(rule, event, event.toString(), null, detail, null, null);
    }
}
