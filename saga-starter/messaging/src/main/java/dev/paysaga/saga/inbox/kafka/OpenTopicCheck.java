package dev.paysaga.saga.inbox.kafka;

import dev.paysaga.saga.SagaProperties;
import dev.paysaga.wire.internal.TopicRetention;
import dev.paysaga.wire.internal.TopicStates;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of open topics that keep records longer than the inbox keeps their ids. A request that was refused leaves no other trace, so it
 * could be accepted when it is read again.
 */
final class OpenTopicCheck {

    private static final Logger log = LoggerFactory.getLogger(OpenTopicCheck.class);

    private final SagaProperties saga;
    private final List<String> topics;
    private final TopicStates states;

    /** @param topics the open ones that this service consumes */
    OpenTopicCheck(SagaProperties saga, List<String> topics, TopicStates states) {
        this.saga = saga;
        this.topics = topics;
        this.states = states;
    }

    void run() {
        if (topics.isEmpty()) {
            return;
        }

        for (TopicRetention topic : states.retentions(topics)) {
            topic.outlastsInbox(saga.outbox().retention(), saga.inbox().retention())
                    .ifPresent(log::warn);
        }
    }
}
