package dev.paysaga.console.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.paysaga.console.shared.SystemProperties;
import dev.paysaga.console.system.LocalProcesses.Action;
import dev.paysaga.console.system.LocalProcesses.LocalProcess;
import dev.paysaga.saga.web.Problem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** The buttons that kill and start processes, with a program that writes down what it is asked for. */
class ProcessPagesTest {

    @EnableConfigurationProperties(SystemProperties.class)
    private static final class Settings {}

    private final ApplicationContextRunner console = new ApplicationContextRunner()
            .withUserConfiguration(Settings.class, LocalProcesses.class, LocalTraffic.class, ProcessPages.class);

    @TempDir
    private Path folder;

    private Path program;

    @BeforeEach
    void write_the_program() throws IOException {
        program = folder.resolve("paysaga");
        Files.writeString(program, """
                #!/bin/sh
                echo "$@" >> '%s'
                if [ "$2" = kafka ]; then echo "Port 9092 (kafka) is taken."; exit 1; fi
                if [ "$1" = traffic ]; then exec sleep 60; fi
                """.formatted(folder.resolve("calls")));
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void without_the_embedded_stack_there_are_none() {
        console.run(context -> assertThat(context)
                .doesNotHaveBean(LocalProcesses.class)
                .doesNotHaveBean(LocalTraffic.class)
                .doesNotHaveBean(ProcessPages.class));
    }

    @Test
    void a_process_is_killed_and_its_state_is_shown() throws IOException {
        try (var running = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            console.withPropertyValues(
                            "paysaga.console.local-stack.command=" + program,
                            "paysaga.console.local-stack.ports[order-db]=" + running.getLocalPort(),
                            "paysaga.console.local-stack.ports[order#2]=1")
                    .run(context -> {
                        var processes = context.getBean(LocalProcesses.class);

                        processes.execute(Action.KILL, "order-db");

                        assertThat(Files.readString(folder.resolve("calls"))).isEqualTo("kill order-db\n");
                        assertThat(processes.list())
                                .containsExactlyInAnyOrder(
                                        new LocalProcess("order-db", running.getLocalPort(), true, null, null),
                                        new LocalProcess("order#2", 1, false, null, null));
                        assertThatThrownBy(() -> processes.execute(Action.KILL, "down; rm"))
                                .isInstanceOf(Problem.class)
                                .hasMessageContaining("does not exist");
                    });
        }
    }

    @Test
    void a_database_has_the_port_of_its_standby_after_a_failover() {
        Path marker = folder.resolve("order-db.swapped");
        console.withPropertyValues(
                        "paysaga.console.local-stack.command=" + program,
                        "paysaga.console.local-stack.ports[order-db]=1",
                        "paysaga.console.local-stack.failovers[order-db].marker=" + marker,
                        "paysaga.console.local-stack.failovers[order-db].port=2")
                .run(context -> {
                    var processes = context.getBean(LocalProcesses.class);
                    assertThat(processes.list()).extracting(LocalProcess::port).containsExactly(1);

                    Files.createFile(marker);

                    assertThat(processes.list()).extracting(LocalProcess::port).containsExactly(2);
                });
    }

    @Test
    void traffic_is_bounded_starts_once_and_can_be_stopped() {
        console.withPropertyValues("paysaga.console.local-stack.command=" + program)
                .run(context -> {
                    var traffic = context.getBean(LocalTraffic.class);
                    traffic.start();
                    LocalTraffic.Run run = traffic.last();
                    traffic.start();

                    assertThat(traffic.last()).isSameAs(run);
                    await().untilAsserted(() -> assertThat(folder.resolve("calls"))
                            .hasContent("traffic --merchant " + run.merchant() + " --minutes 5"));
                    traffic.stop();
                    assertThat(run.isRunning()).isFalse();
                    assertThat(run.problem()).isEmpty();
                });
    }

    @Test
    void a_failed_start_shows_why() {
        console.withPropertyValues(
                        "paysaga.console.local-stack.command=" + program, "paysaga.console.local-stack.ports.kafka=1")
                .run(context -> {
                    var processes = context.getBean(LocalProcesses.class);

                    processes.execute(Action.START, "kafka");

                    await().untilAsserted(() -> assertThat(processes.list())
                            .containsExactly(new LocalProcess("kafka", 1, false, null, "Port 9092 (kafka) is taken.")));
                });
    }
}
