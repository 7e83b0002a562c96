package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.sandbox.SandboxAccount;
import dev.paysaga.sandbox.TestCard;
import dev.paysaga.stack.chaos.Chaos;
import dev.paysaga.stack.chaos.verdict.ChaosResult;
import dev.paysaga.stack.client.Services;
import dev.paysaga.stack.processes.compose.ComposeSystem;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The system in containers, started with {@code docker compose up}. Skipped without a Docker engine. */
@ExtendWith(DockerEngine.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ComposeIT {

    private static final List<String> CONTAINERS = List.of(
            "order-db",
            "inventory-db",
            "account-db",
            "notification-db",
            "console-db",
            "kafka",
            "registry",
            "sandbox",
            "order",
            "inventory",
            "account",
            "notification",
            "console");

    private static final int CLIENTS_PER_SECOND = 3;

    private static final CommandLine PAYSAGA = new CommandLine("compose")
            .with("COMPOSE_PROJECT_NAME", "paysaga-test")
            // Orders must not time out while a killed container restarts.
            .with("PAYSAGA_SERVICE_OPTS", "-XX:TieredStopAtLevel=1 -Dorder.deadlines.unconfirmed=3m");

    private static boolean started;

    @BeforeAll
    static void up() {
        started = true;
        PAYSAGA.compose("down", "--volumes");
        CommandLine.Result up = PAYSAGA.compose("up", "--wait", "--build", "--quiet-pull");
        assertThat(up.code()).as(up.output()).isZero();
    }

    @AfterAll
    static void down() throws IOException {
        if (started) {
            Files.writeString(
                    Path.of("target", "compose.log"),
                    PAYSAGA.compose("logs", "--no-color").output());
            PAYSAGA.compose("down", "--volumes");
        }
    }

    @Test
    @Tag("flows")
    void a_visitor_pays_in_the_shop_and_is_signed_in_to_the_console() {
        ComposeSystem system = PAYSAGA.containers();
        var visitor = new ShopVisitor(system);
        String byWallet = visitor.checkOut(visitor.newBasket(), "wallet");
        String byCard = visitor.checkOut(visitor.newBasket(), "provider");

        SandboxAccount.open(system.ports().sandboxUrl(), "acme").pay(visitor.awaitPaymentPage(byCard), TestCard.PAYS);

        visitor.awaitText(byWallet, "order.paid");
        visitor.awaitText(byCard, "order.paid");
        String signIn = visitor.redirectOf("/console");
        assertThat(signIn).startsWith(system.ports().url("console") + "/sign-in");
        String token = signIn.substring(signIn.indexOf("#token=") + "#token=".length());
        assertThat(new Services(system).get("console", "/v1/system", token).status())
                .isEqualTo(200);
    }

    @Test
    @Tag("containers")
    void after_each_container_was_killed_under_load_there_is_no_difference_and_all_answers_hold() {
        var out = new PrintStream(System.out, true, StandardCharsets.UTF_8);

        ChaosResult result = new Chaos(PAYSAGA.containers(), out)
                .inTurn(CLIENTS_PER_SECOND, "killed", CONTAINERS, container -> {
                    succeeds("kill", container);
                    succeeds("start", container);
                });

        assertThat(result.pending()).isEmpty();
        assertThat(result.wrong()).isEmpty();
        assertThat(result.evidence().missing()).isEmpty();
        assertThat(result.counts()).containsEntry("clients without an answer", 0L);
        assertThat(result.counts().get("orders")).isGreaterThan(100);
        assertThat(result.counts().get("promises given")).isGreaterThan(200);
    }

    @Test
    @Tag("containers")
    void the_commands_of_the_readme_need_only_docker() throws IOException {
        // As in a new clone, the first command has to build it.
        PAYSAGA.program("docker", "image", "rm", "paysaga/cli:" + Repository.version());
        String commands = Pattern.compile("(?m)^ {4}(docker compose (?:run|kill|start) .+?)(?: {2}|$)")
                .matcher(Files.readString(Repository.ROOT.resolve("README.md")))
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.joining("\n"));

        CommandLine.Result result = PAYSAGA.program("bash", "-ec", commands);

        assertThat(result.code()).as(result.output()).isZero();
        assertThat(result.output())
                .contains(
                        "1 of 1 orders accepted: 1 PAID.",
                        "\"type\":\"OrderPaid\"",
                        "the books balance: no difference");
        var services = new Services(PAYSAGA.containers());
        assertThat(services.get(
                                "order",
                                "/v1/orders?outTradeNo=K-1",
                                services.merchant("acme").token())
                        .body()
                        .at("/orders/0/status")
                        .asText())
                .isEqualTo("REFUNDED");
    }

    @Test
    @Tag("containers")
    void chaos_steps_is_clean() {
        assertThat(PAYSAGA.succeed("chaos", "steps", "--against", "compose"))
                .contains("CLEAN")
                .doesNotContainPattern("MISSED(?!:)");
    }

    @Test
    @Tag("containers")
    void ending_a_fault_that_never_began_changes_nothing() {
        ComposeSystem system = PAYSAGA.containers();

        system.connect("inventory", "bus");

        assertThat(system.resume("inventory")).isTrue();
        assertThat(system.isReady("inventory")).isTrue();
    }

    /** Last, because the interrupted clients leave open orders behind. */
    @ParameterizedTest
    @Tag("containers")
    @Order(Integer.MAX_VALUE)
    @CsvSource({
        "steps, event pause",
        "steps, cut_off",
        "--faults paused --rate 1 --every 2, event pause",
        "--faults killed --rate 1 --every 2, event die",
        "--faults out-of-disk --rate 1 --every 2, logged No.space.left"
    })
    void ctrl_c_during_a_fault_leaves_a_working_system(String arguments, String moment) {
        // Like a terminal, this signals the whole process group.
        CommandLine.Result interrupted = PAYSAGA.program("bash", "-c", """
                event() { exec docker events --filter label=com.docker.compose.project=$COMPOSE_PROJECT_NAME --filter event=$1; }
                cut_off() { exec docker events --filter network=${COMPOSE_PROJECT_NAME}_bus --filter event=disconnect; }
                logged() { docker compose logs --follow --tail 0 | grep -m 1 $1; }
                perl -e '$SIG{INT} = "DEFAULT"; setpgrp; exec @ARGV' ./paysaga chaos %s --against compose &
                chaos=$!
                read -r -t 300 < <(%s) && echo "during the fault"
                kill $!
                kill -INT -- -$chaos
                wait $chaos
                """.formatted(arguments, moment));

        assertThat(interrupted.output()).contains("during the fault");
        assertThat(interrupted.code()).as(interrupted.output()).isEqualTo(130);
        ComposeSystem system = PAYSAGA.containers();
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(CONTAINERS).allMatch(system::isReady));
        var visitor = new ShopVisitor(system);
        visitor.awaitText(visitor.checkOut(visitor.newBasket(), "wallet"), "order.paid");
        succeeds("reconcile", "--wait", "180");
    }

    private static void succeeds(String... command) {
        CommandLine.Result result = PAYSAGA.run(command);
        assertThat(result.code()).as(result.output()).isZero();
    }
}
