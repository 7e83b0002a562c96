package dev.paysaga.cli.events;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.events.PaymentSaga;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * The events of one key as lines. An event follows its cause, and the events before it in its partition. Times decide only the rest,
 * because they come from different clocks.
 */
final class KeyTimeline {

    private static final Comparator<Event> EARLIEST =
            Comparator.<Event, Instant>comparing(event -> event.time).thenComparingInt(event -> event.number);

    private final @Nullable RegisteredAvro avro;
    private final List<Event> unprinted = new ArrayList<>();
    private final Set<List<String>> known = new HashSet<>();
    private @Nullable Instant began;

    private static final class Event {
        final int number;
        final Instant time;
        final TopicPartition partition;
        final @Nullable String id;
        final @Nullable String cause;
        final String text;
        final List<Event> followers = new ArrayList<>();
        int awaited;

        Event(int number, Tail.Seen seen, String text) {
            this.number = number;
            this.time = seen.time();
            this.partition = new TopicPartition(seen.topic(), seen.partition());
            this.id = seen.id();
            this.cause = seen.causationId();
            this.text = text;
        }

        void follow(@Nullable Event earlier) {
            if (earlier != null) {
                earlier.followers.add(this);
                awaited++;
            }
        }
    }

    /** @param avro null without a schema registry */
    KeyTimeline(@Nullable RegisteredAvro avro) {
        this.avro = avro;
    }

    /** The records of a partition must be added in their order. */
    void add(Tail.Seen seen) {
        boolean repeated = seen.id() != null && !known.add(List.of(seen.topic(), seen.source(), seen.id()));
        String text = "%-23s %-21s %s"
                .formatted(
                        seen.topic(),
                        EventText.shorten(seen.type()),
                        (repeated ? "(repeated) " : "") + EventText.shorten(fields(seen)));
        unprinted.add(new Event(unprinted.size(), seen, text));
    }

    private String fields(Tail.Seen seen) {
        if (seen.event() != null && PaymentSaga.topics().contains(seen.topic())) {
            return (seen.isFromOtherSender() ? "(from another sender) " : "") + EventText.fields(seen.event());
        }
        JsonNode line = TailLine.of(seen, avro);
        return line.has("event")
                ? EventText.fields(line.get("event"), String.valueOf(seen.key()))
                : "undecodable: " + line.path("undecodable").asText();
    }

    int unprinted() {
        return unprinted.size();
    }

    /** The lines of the events that were added since the last call. */
    List<String> takeLines() {
        var byId = new HashMap<String, Event>();
        var lastOfPartition = new HashMap<TopicPartition, Event>();
        unprinted.stream().filter(event -> event.id != null).forEach(event -> byId.putIfAbsent(event.id, event));
        for (Event event : unprinted) {
            event.follow(lastOfPartition.put(event.partition, event));
            event.follow(byId.get(event.cause));
        }
        var ready = new TreeSet<>(EARLIEST);
        var waiting = new TreeSet<>(EARLIEST);
        unprinted.forEach(event -> (event.awaited == 0 ? ready : waiting).add(event));
        unprinted.clear();

        var lines = new ArrayList<String>();
        while (!ready.isEmpty() || !waiting.isEmpty()) {
            // Only made-up ids can leave nothing ready.
            Event next = (ready.isEmpty() ? waiting : ready).removeFirst();
            lines.add(line(next));
            for (Event follower : next.followers) {
                if (--follower.awaited == 0 && waiting.remove(follower)) {
                    ready.add(follower);
                }
            }
        }
        return lines;
    }

    private String line(Event event) {
        if (began == null) {
            began = event.time;
        }
        return Terminal.plain("%9s  %s".formatted(EventText.offset(Duration.between(began, event.time)), event.text))
                .stripTrailing();
    }
}
