package dev.paysaga.saga.inbox.kafka;

import dev.paysaga.saga.inbox.DatabaseBehind;
import dev.paysaga.saga.inbox.FailureClassifier;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.InvalidOffsetException;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.kafka.listener.CommonErrorHandler;
import org.springframework.kafka.listener.ListenerUtils;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.util.backoff.BackOffExecution;
import org.springframework.util.backoff.ExponentialBackOff;

/**
 * Retries a failed poll without limit, with growing pauses. No record is skipped, and the order is kept.
 *
 * <p>Each partition is set back to the poll's first offset, and the records are fetched again. So the order is also kept if the
 * partition goes to another replica: that one starts at the last commit, and this one has no records left in memory. Spring's
 * {@code DefaultErrorHandler} would keep the records and pass them to a recoverer in the end. The pauses are far shorter than
 * {@code max.poll.interval.ms}.
 */
final class BlockingRetry implements CommonErrorHandler {

    /** Failures in a row that are logged with a stack trace. */
    private static final int STACK_TRACES = 1;

    private static final Logger log = LoggerFactory.getLogger(BlockingRetry.class);

    private final ExponentialBackOff backOff;
    private final LaneProgress progress;
    private final Predicate<Exception> endsWithRestart;

    /** Each consumer has a thread of its own. */
    private final ThreadLocal<@Nullable FailuresInARow> failuresInARow = new ThreadLocal<>();

    private static final class FailuresInARow {

        final BackOffExecution pauses;
        int count;

        FailuresInARow(BackOffExecution pauses) {
            this.pauses = pauses;
        }
    }

    BlockingRetry(Duration first, Duration longest, LaneProgress progress, Predicate<Exception> endsWithRestart) {
        this.endsWithRestart = endsWithRestart;
        this.progress = progress;
        this.backOff = new ExponentialBackOff(first.toMillis(), 2);
        backOff.setMaxInterval(longest.toMillis());
        backOff.setMaxElapsedTime(Long.MAX_VALUE);
    }

    @Override
    public void handleBatch(
            Exception thrown,
            ConsumerRecords<?, ?> data,
            Consumer<?, ?> consumer,
            MessageListenerContainer container,
            Runnable invokeListener) {
        seekToFirst(data, consumer);
        if (thrown.getCause() instanceof DatabaseBehind behind) {
            LaneProgress.seek(consumer, behind);
            return;
        }
        pause(thrown, container, data.count() + " records of " + data.partitions());
    }

    @Override
    public void handleOtherException(
            Exception thrown, Consumer<?, ?> consumer, MessageListenerContainer container, boolean batchListener) {
        if (thrown instanceof InvalidOffsetException refusal) {
            progress.placement().refused(consumer, refusal);
        } else if (endsWithRestart.test(thrown)) {
            sleep(container, backOff.getMaxInterval());
        } else {
            pause(thrown, container, "a poll");
        }
    }

    /** The next failure gets the shortest pause again. Since 4.2, Spring calls this only when the consumer stops. */
    @Override
    public void clearThreadState() {
        failuresInARow.remove();
    }

    @Override
    public boolean seeksAfterHandling() {
        return true;
    }

    /** Offsets of failed records are not committed. */
    @Override
    public boolean isAckAfterHandle() {
        return false;
    }

    private static void seekToFirst(ConsumerRecords<?, ?> data, Consumer<?, ?> consumer) {
        Map<TopicPartition, Long> first = new HashMap<>();
        for (ConsumerRecord<?, ?> failed : data) {
            first.putIfAbsent(new TopicPartition(failed.topic(), failed.partition()), failed.offset());
        }
        first.forEach((partition, offset) -> {
            try {
                consumer.seek(partition, offset);
            } catch (IllegalStateException e) {
                log.info("Partition {} was assigned to another consumer, which starts at the last commit", partition);
            }
        });
    }

    private void pause(Exception thrown, MessageListenerContainer container, String what) {
        FailuresInARow failures = failuresInARow.get();
        if (failures == null) {
            failures = new FailuresInARow(backOff.start());
            failuresInARow.set(failures);
        }
        long pause = failures.pauses.nextBackOff();
        Throwable cause = thrown.getCause() == null ? thrown : thrown.getCause();
        if (FailureClassifier.isConflict(cause)) {
            log.info("Retrying {} after a conflict: {}", what, cause.toString());
        } else if (failures.count++ < STACK_TRACES) {
            log.error("Could not process {}; this is retried until it succeeds", what, cause);
        } else {
            log.error(
                    "Could not process {}, attempt {}, next one in {} ms: {}",
                    what,
                    failures.count,
                    pause,
                    cause.toString());
        }
        sleep(container, pause);
    }

    private static void sleep(MessageListenerContainer container, long millis) {
        try {
            ListenerUtils.stoppableSleep(container, millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
