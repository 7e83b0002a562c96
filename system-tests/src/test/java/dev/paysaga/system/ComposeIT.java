package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.chaos.Chaos;
import dev.paysaga.chaos.verdict.ChaosResult;
import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Ports;
import dev.paysaga.cli.processes.compose.ComposeSystem;
import dev.paysaga.sandbox.SandboxAccount;
import dev.paysaga.sandbox.TestCard;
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

    private static final CommandLine PAYSAGA = new CommandLine("compose").with("COMPOSE_PROJECT_NAME", "paysaga-test");

    private static boolean started;
    private static ComposeTerminal terminal;
    private static List<String> linesOfStart;

    @BeforeAll
    static void up() throws IOException {
        started = true;
        PAYSAGA.compose("down", "--volumes");
        terminal = new ComposeTerminal(PAYSAGA, Path.of("target", "compose-terminal.log"));
        linesOfStart = terminal.awaitStart();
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
    @Order(1)
    void a_first_start_is_quiet_and_its_databases_log_no_failed_login() {
        assertThat(linesOfStart.stream().takeWhile(line -> !line.contains("http://127.0.0.1")))
                .hasSizeLessThanOrEqualTo(60);
        assertThat(linesOfStart).noneMatch(line -> line.matches(".*\\b(WARN|ERROR|FATAL).*|.*(o\\.a|apache)\\.k.*"));
        for (String service : Databases.ALL) {
            assertThat(PAYSAGA.compose("logs", service + "-db").output())
                    .contains("ready to accept connections")
                    .doesNotContain("FATAL", "WARNING");
        }
    }

    @Test
    @Tag("flows")
    void a_first_start_shows_a_paid_and_a_compensated_order_and_ends_with_the_addresses() {
        assertThat(eventsOf("DEMO-1"))
                .containsSubsequence("OrderPlaced", "StockReserved", "PaymentAuthorized", "OrderConfirmed", "OrderPaid")
                .contains("StockCommitted", "PaymentCaptured");
        assertThat(eventsOf("DEMO-2"))
                .containsSubsequence("OrderPlaced", "PaymentDeclined", "OrderCanceled", "StockReleased", "OrderClosed");
        Ports ports = PAYSAGA.containers().ports();
        assertThat(String.join("\n", linesOfStart))
                .containsSubsequence(
                        "OrderClosed",
                        ports.url("shop") + "/console",
                        ports.url("order") + "/docs",
                        "docker compose kill account",
                        "docker compose start account");
    }

    private static List<String> eventsOf(String order) {
        Pattern event = Pattern.compile("\\| " + order + " +\\+\\d+ m?s +\\S+ +(\\w+)");
        return linesOfStart.stream()
                .flatMap(line -> event.matcher(line).results())
                .map(match -> match.group(1))
                .toList();
    }

    @Test
    @Tag("containers")
    @Order(2)
    void the_printed_commands_show_an_outage_and_prove_that_nothing_was_lost() {
        List<String> commands = linesOfStart.stream()
                .filter(line -> line.matches("saga-1 +\\| +docker compose .*"))
                .map(line -> line.substring(line.indexOf("docker compose")))
                .toList();
        assertThat(commands).hasSize(4);
        assertThat(Repository.ROOT.resolve("ops-console/src/main/jte/system.jte"))
                .content()
                .contains(commands);

        shell(commands.get(0));
        terminal.await("| T-3 ", ShopVisitor.TIME_LIMIT);
        shell(commands.get(1));
        terminal.await(" orders are waiting for account", ShopVisitor.TIME_LIMIT);
        CommandLine.Result doctor = PAYSAGA.compose("run", "--rm", "paysaga", "doctor");
        shell(commands.get(2));
        terminal.await("The waiting orders have completed.", ShopVisitor.TIME_LIMIT);

        assertThat(shell(commands.get(3))).contains("the books balance: no difference");
        terminal.await("Orders placed: ", ShopVisitor.TIME_LIMIT);
        assertThat(terminal.text()).containsPattern("Orders placed: (\\d+)\\. Paid: \\1\\. Canceled: 0\\.");
        assertThat(doctor.output()).contains("See docker compose logs account").doesNotContain("./paysaga");
    }

    @Test
    @Tag("containers")
    @Order(3)
    void in_the_container_doctor_finds_no_failure_and_chaos_says_what_it_needs() {
        assertThat(shell("docker compose run --rm paysaga doctor")).containsPattern("ok +keys ");
        assertThat(PAYSAGA.compose("run", "--rm", "paysaga", "chaos", "steps", "--seed", "1")
                        .output())
                .contains("JDK", "./paysaga chaos steps --against compose");
    }

    private static String shell(String command) {
        CommandLine.Result result = PAYSAGA.program("bash", "-ec", command);
        assertThat(result.code()).as(result.output()).isZero();
        return result.output();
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
        String commands = Pattern.compile("(?m)^ {4}(docker compose (?:run|kill|start) .+?)(?: {2}|$)")
                .matcher(Files.readString(Repository.ROOT.resolve("README.md")))
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.joining("\n"));

        assertThat(shell(commands))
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
