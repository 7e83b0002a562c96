package dev.paysaga.cli.processes.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.Ports;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DemoDeadlinesTest {

    @Test
    void the_deadlines_last_until_the_stack_stops_and_yield_to_the_users_variables(@TempDir Path state) {
        var layout = new Layout(state, state);
        var stack = new Stack(layout, Ports.from(Map.of()), System.out);
        var deadlines = new DemoDeadlines(layout);
        assertThat(deadlines.environment(Map.of())).isEmpty();

        stack.useDemoDeadlines();

        assertThat(deadlines.environment(Map.of()))
                .isEqualTo(Map.of("ORDER_DEADLINES_UNCONFIRMED", "5m", "ORDER_DEADLINES_CARD_START", "5m"));
        assertThat(deadlines.environment(Map.of("ORDER_DEADLINES_UNCONFIRMED", "10s")))
                .containsOnlyKeys("ORDER_DEADLINES_CARD_START");

        stack.down();

        assertThat(deadlines.environment(Map.of())).isEmpty();
    }
}
