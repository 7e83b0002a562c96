package dev.paysaga.cli.processes.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.Ports;
import dev.paysaga.cli.processes.Secrets;
import dev.paysaga.cli.processes.StackFailure;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PoolerProcessTest {

    @Test
    void a_missing_program_is_reported_with_the_command_that_installs_it(@TempDir Path empty) {
        assertThatThrownBy(() -> PoolerProcess.program(empty.toString()))
                .isInstanceOf(StackFailure.class)
                .hasMessageContaining("apt-get install pgbouncer");
    }

    @Test
    void after_a_failover_it_connects_to_the_promoted_server(@TempDir Path state) {
        var layout = new Layout(state, state);
        Ports ports = Ports.from(Map.of());
        var topology = new Topology(layout, ports);

        topology.swapPorts("order");
        new PoolerProcess(topology, new Secrets(layout), Wiring.direct(ports)).followPrimaries();

        assertThat(layout.data("pooler").resolve("pgbouncer.ini"))
                .content()
                .contains("paysaga_order = host=127.0.0.1 port=5533", "paysaga_account = host=127.0.0.1 port=5435");
    }
}
