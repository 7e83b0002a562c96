package dev.paysaga.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.processes.Await;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class WaitNoticeTest {

    @Test
    void a_long_wait_is_reported_again_with_what_is_left_even_after_that_could_not_be_read() {
        var printed = new ByteArrayOutputStream();
        var asked = new AtomicInteger();
        try (var waiting =
                new WaitNotice(new PrintStream(printed, true, StandardCharsets.UTF_8), Duration.ofMillis(5))) {
            waiting.until("the work is done", () -> {
                if (asked.incrementAndGet() == 1) {
                    throw new IllegalStateException("no database");
                }
                return "3 events";
            });
            Await.until("it was reported twice", 60, () -> asked.get() > 2);
        }

        assertThat(printed.toString(StandardCharsets.UTF_8))
                .startsWith("Waiting until the work is done ...")
                .containsPattern("still waiting after \\d+ s until the work is done: unknown \\(no database\\)")
                .contains("until the work is done: 3 events");
    }
}
