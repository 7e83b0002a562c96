package dev.paysaga.console.recording;

import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.StorableText;
import dev.paysaga.saga.inbox.Senders;
import dev.paysaga.saga.workorder.WorkOrder;
import dev.paysaga.saga.workorder.WorkOrderAnnouncer;
import dev.paysaga.wire.CloudEventHeaders;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.util.StringUtils;

/**
 * Keeps the records that the services refuse for their sender out of the console. An upgraded installation applies them instead. The
 * console reads every topic, so it reports that once for all services.
 */
@Component
final class OtherSenders {

    private static final UUID WORK_ORDER = EventIds.named(0, "other sender");

    private final Senders senders;
    private final WorkOrderAnnouncer workOrders;
    private final TransactionOperations transaction;
    private volatile boolean reported;

    OtherSenders(Senders senders, WorkOrderAnnouncer workOrders, TransactionOperations transaction) {
        this.senders = senders;
        this.workOrders = workOrders;
        this.transaction = transaction;
    }

    /** Returns the records that the services apply, and reports the first one of another sender among them. */
    List<ConsumerRecord<byte[], byte[]>> screen(List<ConsumerRecord<byte[], byte[]>> poll) {
        var applied = new ArrayList<ConsumerRecord<byte[], byte[]>>(poll.size());
        for (var record : poll) {
            Header header = record.headers().lastHeader(CloudEventHeaders.SOURCE);
            String source = header == null ? null : StorableText.lossless(header.value());
            Senders.Verdict verdict = senders.check(record.topic(), source);
            if (verdict == Senders.Verdict.TOLERATED && !reported) {
                report(record, source);
            }
            if (verdict != Senders.Verdict.REFUSED) {
                applied.add(record);
            }
        }
        return applied;
    }

    private void report(ConsumerRecord<byte[], byte[]> record, @Nullable String source) {
        String detail = (source == null ? "A producer without ce_source" : StringUtils.truncate(source))
                + " wrote to a service's topic, at " + record.topic() + "/" + record.partition() + "@" + record.offset()
                + ". An earlier release created this installation, so such events are still applied, and can move money"
                + " that no order shows. Reconcile, and have that program send its requests to order.requests. If it has replaced a"
                + " service, add its ce_source to saga.admission.senders. Then set saga.admission.other-senders=park"
                + " for all services and the console.";
        transaction.executeWithoutResult(status -> workOrders.openAll(
                List.of(WorkOrder.about(WORK_ORDER, WorkOrderKind.OTHER_SENDER.name(), WORK_ORDER, null, detail))));
        reported = true;
    }
}
