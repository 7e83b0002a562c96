package dev.paysaga.console.recording;

import dev.paysaga.saga.StorableText;
import dev.paysaga.saga.inbox.Senders;
import dev.paysaga.wire.CloudEventHeaders;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.springframework.stereotype.Component;

/** Keeps the records that the services refuse for their sender out of the console. */
@Component
final class OtherSenders {

    private final Senders senders;

    OtherSenders(Senders senders) {
        this.senders = senders;
    }

    /** Returns the records that the services apply. */
    List<ConsumerRecord<byte[], byte[]>> screen(List<ConsumerRecord<byte[], byte[]>> poll) {
        var applied = new ArrayList<ConsumerRecord<byte[], byte[]>>(poll.size());
        for (var record : poll) {
            Header header = record.headers().lastHeader(CloudEventHeaders.SOURCE);
            String source = header == null ? null : StorableText.lossless(header.value());
            if (senders.check(record.topic(), source) == Senders.Verdict.ADMITTED) {
                applied.add(record);
            }
        }
        return applied;
    }
}
