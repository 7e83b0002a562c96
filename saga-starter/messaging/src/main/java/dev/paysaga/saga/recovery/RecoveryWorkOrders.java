package dev.paysaga.saga.recovery;

import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.StorableText;
import dev.paysaga.saga.workorder.WorkOrder;
import dev.paysaga.saga.workorder.WorkOrderAnnouncer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcOperations;

/** Opens work orders for what a recovery cannot restore, in the caller's transaction. */
public final class RecoveryWorkOrders {

    /** Kind: the database may have gone back in time, and lost requests that published no event. */
    public static final String REQUESTS_LOST = "REQUESTS_LOST";

    /** Kind: a published decision could not be restored. */
    public static final String NOT_RECOVERED = "NOT_RECOVERED";

    private final String service;
    private final WorkOrderAnnouncer announcer;
    private final JdbcOperations jdbc;

    RecoveryWorkOrders(String service, WorkOrderAnnouncer announcer, JdbcOperations jdbc) {
        this.service = service;
        this.announcer = announcer;
        this.jdbc = jdbc;
    }

    /**
     * Reports a published event whose effect could not be restored, once.
     *
     * @param what the decision with its amounts, and why it could not be restored
     */
    public void notRecovered(UUID eventId, UUID aggregateId, @Nullable String merchantId, String what) {
        announcer.openAll(List.of(WorkOrder.about(
                EventIds.derive(eventId, service, NOT_RECOVERED, 0),
                NOT_RECOVERED,
                aggregateId,
                merchantId,
                StorableText.of("The database of " + service + " lost a published decision that cannot be restored. "
                        + what + ". Correct the books, then close this work order with WRITE_OFF."))));
    }

    /** A restore of all services from one backup is reported once, by the service that was given its notice. */
    void databaseReplaced(Instant since) {
        List<@Nullable String> notices = jdbc.query(
                "update backup_restores set reported = true where not reported returning notice",
                (row, number) -> row.getString(1));
        if (notices.isEmpty()) {
            requestsLost(
                    since,
                    " If the copy was made after the service had stopped, as in a planned upgrade or move, nothing is"
                            + " lost, and you can simply close it.");
        } else if (notices.getLast() instanceof String notice) {
            open(EventIds.named(since.toEpochMilli(), notice), notice);
        }
    }

    void requestsLost(Instant since) {
        requestsLost(since, "");
    }

    private void requestsLost(Instant since, String exception) {
        open(
                EventIds.named(since.toEpochMilli(), service + "/" + REQUESTS_LOST),
                "The database of " + service
                        + " was replaced by a copy that may be older. Published events were restored, but requests"
                        + " accepted after " + since.truncatedTo(ChronoUnit.SECONDS)
                        + " that published no event may be lost."
                        + " Have clients send them again with their original numbers, then close this work order with WRITE_OFF."
                        + exception);
    }

    private void open(UUID id, String detail) {
        announcer.openAll(List.of(WorkOrder.about(id, REQUESTS_LOST, id, null, detail)));
    }
}
