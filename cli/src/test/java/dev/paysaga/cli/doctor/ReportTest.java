package dev.paysaga.cli.doctor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.doctor.domain.Finding;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ReportTest {

    private final Report report = new Report(text -> text);
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @Test
    void a_check_has_one_line_unless_it_has_several_problems_and_warnings_do_not_fail() throws Exception {
        report.add("slots", "order", () -> Finding.ok("Active."));
        report.add("disk", "/a", () -> Finding.ok("Free."));
        report.add("slots", "account", () -> Finding.ok("Active."));
        report.addAll("disk", "/b", () -> List.of(Finding.warning("Almost\nfull."), Finding.warning("Slow.")));
        report.addAll("backup", "console", List::of);

        assertThat(print(Duration.ofMinutes(1))).isZero();

        assertThat(output.toString(UTF_8).replaceAll(" +", " ").lines())
                .containsExactly("ok slots Active.", "warning disk Almost full.", "warning disk Slow.");
    }

    @Test
    void a_check_that_cannot_run_fails_with_its_cause_and_the_others_run() throws Exception {
        report.add("slots", "order-db", () -> {
            throw new IOException("refused");
        });
        report.add("disk", "/a", () -> Finding.ok("Free."));

        assertThat(print(Duration.ofMinutes(1))).isEqualTo(1);

        assertThat(output.toString(UTF_8)).containsSubsequence("failure", "order-db", "refused", "ok", "Free.");
    }

    @Test
    void a_silent_peer_fails_at_the_time_limit() throws Exception {
        var silent = new CompletableFuture<Finding>();
        report.add("clocks", "the provider", silent::get);

        assertThat(print(Duration.ofMillis(1))).isEqualTo(1);

        assertThat(output.toString(UTF_8)).contains("Cannot check the provider (no response in time)");
        silent.cancel(false);
    }

    private int print(Duration limit) throws InterruptedException {
        return report.print(limit, new PrintStream(output, true, UTF_8));
    }
}
