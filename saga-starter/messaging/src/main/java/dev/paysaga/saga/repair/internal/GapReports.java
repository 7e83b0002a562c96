package dev.paysaga.saga.repair.internal;

import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.repair.internal.Gap.Outcome;
import dev.paysaga.saga.repair.internal.Gap.State;
import dev.paysaga.saga.workorder.WorkOrder;
import dev.paysaga.saga.workorder.WorkOrderAnnouncer;
import dev.paysaga.wire.internal.TopicRetention;
import dev.paysaga.wire.internal.TopicStates;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens and closes the work orders for lost events, in the caller's transaction. */
record GapReports(
        String repairTopic, Duration outboxRetention, TopicStates states, Supplier<WorkOrderAnnouncer> workOrders) {

    static final String KIND = "EVENTS_LOST";

    private static final String BY_HAND =
            "Compare that period with the senders' records, have them send missing events again, then close this work order with WRITE_OFF.";

    private static final Logger log = LoggerFactory.getLogger(GapReports.class);

    /** @param gap as it was before the outcome */
    void report(String group, Gap gap, Outcome outcome, List<Resend> responses) {
        UUID unanswered = EventIds.derive(gap.id(), group, KIND + "/" + State.UNANSWERED, 0);
        if (gap.state() == State.UNANSWERED) {
            workOrders.get().settle(unanswered, "the publisher has sent its outbox again");
        }
        if (outcome == Outcome.ANSWERED && gap.lostUntil(responses).isEmpty()) {
            log.info("The events of topic {} that {} lacked were published again", gap.topic(), group);
            return;
        }

        Object until = outcome == Outcome.REPEATED
                ? "the closing of this work order"
                : seconds(gap.lostUntil(responses)
                        .filter(any -> outcome == Outcome.ANSWERED)
                        .orElse(gap.foundAt())
                        .plusSeconds(1));
        String period = gap.since().equals(Instant.EPOCH) ? "before " : "between " + seconds(gap.since()) + " and ";
        UUID id = switch (outcome) {
            case DENIED, SILENCE -> unanswered;
            case ANSWERED, NO_OUTBOX -> EventIds.derive(gap.id(), group, KIND + "/" + gap.request(), 0);
            case REPEATED -> gap.id();
        };
        open(
                id,
                id,
                "%s. The consumer %s may have missed events of the topic %s that were published %s. %s"
                        .formatted(
                                gap.cause().text, group, gap.topic(), period + until, nextStep(outcome, gap.topic())));
    }

    private String nextStep(Outcome outcome, String topic) {
        return switch (outcome) {
            case ANSWERED -> "The publisher's outbox no longer has them; later ones were published again. " + BY_HAND;
            case NO_OUTBOX ->
                "Other systems write to this topic, so no outbox has their records. Have them send the records of that"
                        + " period again, unchanged: those that were processed have no second effect. Then close this work order with WRITE_OFF.";
            case DENIED ->
                "They could not be requested. Grant all services CREATE, WRITE and READ on the topic " + repairTopic
                        + " today, while the outboxes still have the events. This work order then closes by itself.";
            case SILENCE ->
                "No publisher has responded to the request for them. Start the service that publishes them, in this release"
                        + " or a later one; this work order then closes by itself. If they have no outbox: " + BY_HAND;
            case REPEATED ->
                "They were published again twice, and Kafka deleted the copies, too. Stop the deletions first. "
                        + BY_HAND + " "
                        + states.retentions(List.of(topic)).stream()
                                .flatMap(kept -> kept.problem(outboxRetention).stream())
                                .findAny()
                                .orElse(
                                        "Check the topic's retention.bytes and retention.ms, and whether a program deletes records.");
        };
    }

    /** Warns of topics whose settings lose events. Compaction leaves no gap that a consumer would notice, so it opens a work order. */
    void checkSettings(String service, Collection<String> topics, List<UUID> openAggregates) {
        long today = Instant.now().truncatedTo(ChronoUnit.DAYS).toEpochMilli();
        for (TopicRetention topic : states.retentions(topics)) {
            topic.problem(outboxRetention).ifPresent(problem -> {
                String detail =
                        "Compaction keeps only the last event of each key. Correct the topic, reconcile, then close this work order with WRITE_OFF. "
                                + problem;
                String name = service + "/compacted/" + topic.topic();
                if (topic.compacted() && !openAggregates.contains(EventIds.named(0, name))) {
                    open(EventIds.named(today, name), EventIds.named(0, name), detail);
                } else {
                    log.warn("{}", problem);
                }
            });
        }
    }

    private void open(UUID id, UUID aggregate, String detail) {
        log.error("ALARM: {}", detail);
        workOrders.get().openAll(List.of(WorkOrder.about(id, KIND, aggregate, null, detail)));
    }

    private static Instant seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }
}
