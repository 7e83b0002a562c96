package dev.paysaga.saga.batching;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.dao.TransientDataAccessException;
import org.springframework.transaction.support.TransactionOperations;

class GroupCommitTest {

    private final CompletableFuture<Void> gate = new CompletableFuture<>();
    private final List<List<Integer>> groups = new CopyOnWriteArrayList<>();

    private GroupCommit<Integer, Integer> negating(int capacity) {
        return new GroupCommit<>("test", TransactionOperations.withoutTransaction(), 10, capacity, items -> {
            groups.add(items);
            gate.join();
            return items.stream().map(item -> Optional.of(-item)).toList();
        });
    }

    @Test
    void each_caller_gets_its_own_result_and_is_written_once() {
        gate.complete(null);
        var commits = negating(200);
        var served = new CopyOnWriteArrayList<Integer>();

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            IntStream.range(0, 200)
                    .forEach(item -> threads.execute(() -> commits.submit(item)
                            .filter(result -> result == -item)
                            .ifPresent(result -> served.add(item))));
        }

        assertThat(groups).isNotEmpty().allMatch(group -> group.size() <= 10);
        assertThat(groups.stream().flatMap(List::stream)).containsExactlyInAnyOrderElementsOf(served);
    }

    @Test
    void behind_a_transaction_that_hangs_callers_leave_unwritten_and_a_full_queue_refuses() {
        var commits = negating(1);
        var hanging = CompletableFuture.supplyAsync(() -> commits.submit(1), Thread::startVirtualThread);
        await().until(() -> !groups.isEmpty());
        var queued = CompletableFuture.supplyAsync(() -> commits.submit(2), Thread::startVirtualThread);
        await().pollInterval(Duration.ofMillis(5)).until(() -> commits.queued() == 1);

        assertThatThrownBy(() -> commits.submit(3)).isInstanceOf(TransientDataAccessException.class);
        assertThat(queued.join()).isEmpty();
        assertThat(hanging).isNotDone();

        gate.complete(null);
        assertThat(hanging.join()).contains(-1);
        assertThat(commits.submit(4)).contains(-4);
        assertThat(groups).containsExactly(List.of(1), List.of(4));
    }
}
