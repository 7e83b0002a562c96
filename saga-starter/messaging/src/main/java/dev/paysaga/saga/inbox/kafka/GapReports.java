package dev.paysaga.saga.inbox.kafka;

import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.inbox.kafka.Gap.State;
import dev.paysaga.saga.relay.internal.Resend;
import dev.paysaga.saga.workorder.WorkOrder;
import dev.paysaga.saga.workorder.WorkOrderAnnouncer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens and closes the work orders for a consumer group's gaps, in the caller's transaction. */
final class GapReports {

    static final String KIND = "EVENTS_LOST";

    private static final String BY_HAND =
            "Compare that period with the senders' records, have them send missing events again, then close this work order with WRITE_OFF.";

    private static final Logger log = LoggerFactory.getLogger(GapReports.class);

    private final String group;
    private final boolean reportsOpenTopics;
    private final Supplier<WorkOrderAnnouncer> workOrders;

    /** @param reportsOpenTopics false for a group that only keeps copies: those that act on the events report their loss */
    GapReports(String group, boolean reportsOpenTopics, Supplier<WorkOrderAnnouncer> workOrders) {
        this.group = group;
        this.reportsOpenTopics = reportsOpenTopics;
        this.workOrders = workOrders;
    }

    void withoutOutbox(Gap gap) {
        if (reportsOpenTopics) {
            open(
                    gap,
                    State.LOST,
                    gap.foundAt(),
                    "Other systems write to this topic, so no outbox has their records. Have them send the records of that"
                            + " period again, unchanged: those that were processed have no second effect."
                            + " Then close this work order with WRITE_OFF.");
        }
    }

    void denied(Gap gap, String repairTopic) {
        open(
                gap,
                State.UNANSWERED,
                gap.foundAt(),
                "They could not be requested. Grant all services CREATE, WRITE and READ on the topic " + repairTopic
                        + " today, while the outboxes still have the events. This work order then closes by itself.");
    }

    void unanswered(Gap gap) {
        open(
                gap,
                State.UNANSWERED,
                gap.foundAt(),
                "No publisher has responded to the request for them. Start the service that publishes them, in this release"
                        + " or a later one; this work order then closes by itself. If they have no outbox: "
                        + BY_HAND);
    }

    void answered(Gap gap, List<Resend> responses) {
        if (gap.state() == State.UNANSWERED) {
            workOrders.get().settle(id(gap, State.UNANSWERED), "the publisher has sent its outbox again");
        }
        gap.lostUntil(responses)
                .ifPresent(until -> open(
                        gap,
                        State.LOST,
                        until,
                        "The publisher's outbox no longer has them; later ones were published again. " + BY_HAND));
    }

    private void open(Gap gap, State state, Instant until, String nextStep) {
        String period = (gap.since().equals(Instant.EPOCH) ? "before " : "between " + seconds(gap.since()) + " and ")
                + seconds(until.plusSeconds(1));
        String detail = "%s. The consumer %s may have missed events of the topic %s that were published %s. %s"
                .formatted(gap.cause().text, group, gap.topic(), period, nextStep);
        log.error("ALARM: {}", detail);
        UUID id = id(gap, state);
        workOrders.get().openAll(List.of(WorkOrder.about(id, KIND, id, null, detail)));
    }

    private UUID id(Gap gap, State state) {
        return EventIds.derive(gap.id(), group, KIND + "/" + state, 0);
    }

    private static Instant seconds(Instant time) {
        return time.truncatedTo(ChronoUnit.SECONDS);
    }
}
