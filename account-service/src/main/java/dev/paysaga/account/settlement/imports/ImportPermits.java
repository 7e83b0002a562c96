package dev.paysaga.account.settlement.imports;

import dev.paysaga.saga.web.Problem;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;

/** Something that a replica's imports share. One that waits too long for it gets 503. */
final class ImportPermits {

    private static final Duration QUEUE_TIMEOUT = Duration.ofSeconds(20);

    private final Semaphore free;

    ImportPermits(int count) {
        free = new Semaphore(count, true);
    }

    <T> T withOne(Supplier<T> work) {
        acquire(1);
        try {
            return work.get();
        } finally {
            release(1);
        }
    }

    void acquire(int count) {
        try {
            if (free.tryAcquire(count, QUEUE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                return;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        throw Problem.of(HttpStatus.SERVICE_UNAVAILABLE, "import-busy", "Another import is running. Try again shortly.")
                .withHeader(HttpHeaders.RETRY_AFTER, "10");
    }

    void release(int count) {
        free.release(count);
    }
}
