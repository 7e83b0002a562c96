package org.springframework.samples.mailroom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.saga.inbox.EventHandler;
import dev.paysaga.testkit.KafkaBroker;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;
import org.springframework.samples.mailroom.Mailroom.Letter;

final class SlowHandlerIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String GROUP = "slow.forward";
    private static final int THREADS = 2;

    record Crate(int kilograms) {}

    static class Crates {
        final Semaphore finish = new Semaphore(0);

        @EventHandler(topic = "${mail.topic}")
        void unload(Crate crate) throws InterruptedException {
            finish.acquire();
        }
    }

    @Test
    void with_a_thread_per_partition_a_slow_handler_delays_only_its_own_partition() {
        List<String> keys = List.of("a", "b", "c", "d", "e", "f");
        try (var mailroom = new RunningMailroom("slow")) {
            mailroom.properties.put("saga.partitions", 2);
            mailroom.properties.put("saga.consumer.concurrency", THREADS);
            Semaphore finish = mailroom.start(Crates.class).bean(Crates.class).finish;
            List<Object> handled = mailroom.bean(Mailroom.class).handled;
            awaitAssignments();
            try {
                mailroom.publish("a", new Crate(100));
                await().atMost(PATIENCE).until(finish::hasQueuedThreads);

                keys.forEach(key -> mailroom.publish(key, new Letter(key)));

                await().atMost(PATIENCE).until(() -> !handled.isEmpty());
                assertThat(handled).doesNotContain(new Letter("a"));
            } finally {
                finish.release();
            }
            await().atMost(PATIENCE).until(() -> handled.size() == keys.size());
        }
    }

    /** The first thread to join has all partitions, and cannot give one up while it is in the handler. */
    private static void awaitAssignments() {
        try (Admin admin =
                Admin.create(Map.of("bootstrap.servers", KafkaBroker.shared().bootstrapServers()))) {
            await().atMost(PATIENCE).ignoreExceptions().untilAsserted(() -> {
                var groups = admin.describeConsumerGroups(List.of(GROUP)).all().get();
                assertThat(groups.get(GROUP).members())
                        .hasSize(THREADS)
                        .noneMatch(
                                member -> member.assignment().topicPartitions().isEmpty());
            });
        }
    }
}
