package dev.paysaga.saga.relay;

import static dev.paysaga.saga.relay.RelayFixture.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.testkit.KafkaBroker;
import dev.paysaga.testkit.PostgresServer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

/** Uses a server whose synchronous standby never answers: its log has a commit that other sessions do not see. */
final class CommitVisibilityIT {

    /** One thread for each commit that is held back. The common pool may have only one. */
    private static final Executor THREADS = Thread::startVirtualThread;

    @Test
    void a_row_is_sent_only_after_its_transaction_is_visible_to_others() {
        try (var server = PostgresServer.start();
                var broker = KafkaBroker.start();
                var outbox = new RelayFixture(server, broker)) {
            outbox.startLeader();
            outbox.append("before", 1);
            // Before commits are held back: this one would never return.
            outbox.jdbc.sql("create table probes (n int)").update();
            outbox.awaitQuiet(); // from now on the relay itself commits nothing
            server.administer("alter system set synchronous_standby_names = 'missing'", "select pg_reload_conf()");
            var probe = holdBackCommits(outbox);
            var commit = CompletableFuture.runAsync(() -> outbox.append("key-1", 1), THREADS);
            soon().until(() -> outbox.commitIsHeldBack("outbox"));

            await().during(Duration.ofSeconds(2))
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> outbox.topicIds().size() == 1);

            server.administer("alter system reset synchronous_standby_names", "select pg_reload_conf()");
            assertThat(probe).succeedsWithin(Duration.ofMinutes(2));
            assertThat(commit).succeedsWithin(Duration.ofMinutes(2));
            outbox.awaitQuiet();
            assertThat(outbox.topicIds().stream().distinct()).containsExactlyElementsOf(outbox.outboxIds());
        }
    }

    /** The server applies the new setting with a delay. So other commits are tried until one is held back. */
    private static CompletableFuture<Void> holdBackCommits(RelayFixture outbox) {
        var probe = new AtomicReference<>(CompletableFuture.<Void>completedFuture(null));
        soon().until(() -> {
            if (probe.get().isDone()) {
                probe.get().join();
                probe.set(CompletableFuture.runAsync(
                        () -> outbox.jdbc.sql("insert into probes values (1)").update(), THREADS));
            }
            return outbox.commitIsHeldBack("probes");
        });
        return probe.get();
    }
}
