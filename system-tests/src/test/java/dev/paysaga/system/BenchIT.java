package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code ./paysaga bench} writes to the services' databases and takes over their relays. Afterwards everything must still agree. */
@Tag("exhaustive")
class BenchIT {

    private static final Duration SETTLING = Duration.ofMinutes(4);

    private static final CommandLine PAYSAGA =
            new CommandLine("bench").sharingClasses().with("ORDER_DEADLINES_UNCONFIRMED", "5m");

    @BeforeAll
    static void up() {
        assertThat(PAYSAGA.run("up", "--fresh")).matches(result -> result.code() == 0, "up succeeds");
    }

    @AfterAll
    static void down() {
        assertThat(PAYSAGA.run("down").code()).isZero();
    }

    @Test
    void card_orders_complete_and_provider_calls_hold_no_database_connection() {
        assertThat(PAYSAGA.succeed("bench", "cards", "--rate=2", "--seconds=2", "--waiting=13", "--idle=1"))
                .containsPattern("requests in flight +[1-9]")
                .containsPattern("connections held +0 ")
                .contains("4 of 4 orders", "3 orders in");
    }

    @Test
    void one_merchants_checkout_orders_stay_within_the_rate_limits_and_debits_can_be_copied() {
        assertThat(PAYSAGA.succeed(
                        "bench",
                        "cards",
                        "--checkout",
                        "--merchants=1",
                        "--rate=2",
                        "--seconds=2",
                        "--waiting=4",
                        "--idle=1"))
                .containsPattern("\\(429\\) +0 ")
                .contains("4 of 4 orders", "4 processing debits", "3 orders in");
    }

    @Test
    void orders_with_an_api_key_are_compared_with_those_with_a_jwt() {
        assertThat(PAYSAGA.succeed("bench", "keys", "--rate=2", "--seconds=1", "--pairs=1"))
                .containsPattern("CPU per order( +\\d+[.,]\\d+ +\\(.*?\\)){3}");
    }

    @Test
    void the_curve_begins_with_the_lowest_rate() {
        assertThat(PAYSAGA.succeed("bench", "curve", "--rates=3,2", "--seconds=1"))
                .containsPattern("memory MiB\\R +2( +[\\d.]+){4}\\R");
    }

    @Test
    void two_phase_commit_behind_the_http_front_commits_each_accepted_order_in_all_databases() {
        assertThat(PAYSAGA.succeed("bench", "yardstick", "two_phase_commit", "--warm-up=1", "--seconds=1"))
                .containsPattern("[1-9]\\d* orders in");
    }

    @Test
    void a_low_rate_is_sustained_after_a_warm_up() {
        assertThat(PAYSAGA.succeed("bench", "sustained", "--seconds=10", "--orders=50", "--max-rate=5"))
                .contains("a burst of 50 orders", "10 orders/s for 1 s")
                .containsPattern("([1-5]) orders/s: trying for 10 s\\R\\1 orders/s: sustained for 10 s")
                .containsPattern("memory at the end +[1-9]");
    }

    /** Each search must find its order. The times, and so the exit code, depend on the machine. */
    @Test
    void the_overview_and_the_searches_are_compared_at_two_sizes() {
        assertThat(PAYSAGA.run("bench", "search", "--from=6000", "--to=7000", "--rounds=3")
                        .output())
                .containsPattern("search by e-mail address( +\\d+[.,]\\d+){3}");
    }

    @Test
    void settled_orders_and_a_comparison_leave_no_difference() {
        CommandLine.Result fill = PAYSAGA.run("bench", "fill", "--orders", "3000");
        CommandLine.Result bench = PAYSAGA.run(
                "bench",
                "--quick",
                "--rate",
                "10",
                "--seconds",
                "2",
                "--orders",
                "100",
                "--clients",
                "8",
                "--passes",
                "1");

        assertThat(fill.code()).as(fill.output()).isZero();
        assertThat(bench.code()).as(bench.output()).isZero();
        assertThat(bench.output())
                .contains("Paysaga / two-phase commit", "Paysaga / one database", "Paysaga / with polling relays");
        assertThat(PAYSAGA.stack().inFlight().await(SETTLING))
                .matches(pending -> pending.none(), "no event is in flight");
        assertThat(PAYSAGA.run("reconcile"))
                .matches(report -> report.output().contains("the books balance: no difference"), "the books balance")
                .matches(report -> report.code() == 0, "exit code 0");
    }
}
