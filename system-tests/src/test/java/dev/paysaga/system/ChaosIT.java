package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.processes.Databases;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs last and stops the shared stack, because chaos on an overloaded machine is inconclusive. */
@Order(Integer.MAX_VALUE)
class ChaosIT {

    private static final CommandLine PAYSAGA =
            new CommandLine("chaos").sharingClasses().with("ORDER_DEADLINES_CARD_GRACE", "0s");

    @BeforeAll
    static void stop_the_shared_stack() {
        SharedStack.PAYSAGA.discard();
    }

    /** Twelve faults, so that each of the eleven kinds is drawn. */
    @Test
    @Tag("chaos")
    void each_kind_of_fault_loses_or_doubles_nothing_and_breaks_no_answer() {
        assertCleanWithStatements(PAYSAGA.run("chaos", "--minutes", "1.5", "--rate", "5", "--every", "7"));
    }

    @Test
    @Tag("flows")
    void each_service_is_killed_at_each_point_of_each_step() {
        CommandLine.Result steps = PAYSAGA.run("chaos", "steps");

        assertClean(steps);
        assertThat(steps.output().replaceAll(" +", " "))
                .contains(
                        "order POST /v1/orders ok ok ok",
                        "order RefundOrder ok ok ok",
                        "account provider's response: PaymentCaptured ok ok ok",
                        "inventory PaymentDeclined ok ok ok",
                        "notification OrderRefunded ok n/a ok");
    }

    @Test
    @Tag("chaos")
    void the_second_replica_of_each_service_takes_over() {
        CommandLine.Result replicas = PAYSAGA.run("chaos", "replicas");

        assertClean(replicas);
        for (String service : Databases.SERVICES) {
            assertThat(replicas.output()).containsPattern(service + "(#2)? killed +recovered after");
            assertThat(PAYSAGA.run("logs", service).output())
                    .contains("Started")
                    .doesNotContain("refuses the short session");
        }
    }

    /** On a stack of its own, which these faults change permanently. */
    @Test
    @Tag("chaos")
    void a_kafka_and_a_registry_that_lose_data_lose_or_double_nothing() {
        assertCleanWithStatements(new CommandLine("chaos-permanent")
                .fresh()
                .sharingClasses()
                .with("ORDER_DEADLINES_CARD_GRACE", "0s")
                .run(
                        "chaos",
                        "--minutes",
                        "4",
                        "--rate",
                        "5",
                        "--seed",
                        "8",
                        "--faults",
                        "records-expired,topic-recreated,partitions-added,registry-emptied,kafka-emptied"));
    }

    /** The full disk is a trigger, which would outlive the stack. */
    @Test
    @Tag("chaos")
    void ctrl_c_during_a_fault_stops_a_stack_that_works_again() {
        CommandLine paysaga = new CommandLine("chaos-interrupted").fresh().sharingClasses();
        try {
            // Like a terminal, this signals the whole process group.
            CommandLine.Result interrupted = paysaga.program("bash", "-c", """
                    perl -e '$SIG{INT} = "DEFAULT"; setpgrp; exec @ARGV' ./paysaga chaos --faults out-of-disk --rate 1 --every 2 &
                    chaos=$!
                    grep -m 1 'No space left' <(tail -F --pid $chaos "$PAYSAGA_STATE"/logs/{order,inventory,account}-db.log 2> /dev/null)
                    kill -INT -- -$chaos
                    wait $chaos
                    """);

            assertThat(interrupted.output()).contains("No space left");
            assertThat(interrupted.code()).as(interrupted.output()).isEqualTo(130);
            assertThat(paysaga.stack().alive()).isEmpty();
            paysaga.succeed("up");
            assertThat(paysaga.succeed("publish", "order.requests", "examples/orders.json"))
                    .contains("1 PAID");
            paysaga.succeed("reconcile", "--wait", "180");
        } finally {
            paysaga.discard();
        }
    }

    /** Only runs with random faults import the provider's statements. */
    private static void assertCleanWithStatements(CommandLine.Result chaos) {
        assertClean(chaos);
        assertThat(chaos.output())
                .containsPattern("cents captured +[1-9]")
                .containsPattern("statement lines +[1-9]")
                .containsPattern("cents unexplained +0\n");
    }

    private static void assertClean(CommandLine.Result chaos) {
        assertThat(chaos.output().replaceAll(" +", " "))
                .contains("\n lost 0\n", "\n doubled 0\n", "\n differences in the books 0\n")
                .containsPattern("\nCLEAN: .*\nThe stack is stopped.*paysaga up\n$")
                .doesNotContain("**", "\n|");
        assertThat(chaos.code()).isZero();
        assertThat(Path.of(chaos.output().replaceAll("(?s).*The page of this run: (\\V+).*", "$1")))
                .content(StandardCharsets.UTF_8)
                .contains("was lost or doubled", " to recover", "dot WALLET\" d=\"M");
    }
}
