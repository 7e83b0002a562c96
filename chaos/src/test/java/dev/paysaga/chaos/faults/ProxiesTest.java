package dev.paysaga.chaos.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paysaga.cli.processes.Ports;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ProxiesTest {

    private static final Duration WAIT = Duration.ofMillis(300);

    @Test
    void no_port_is_picked_twice_or_taken_from_a_process_that_has_yet_to_start() {
        var repeating = new Random() {
            private int draws;

            @Override
            public int nextInt(int bound) {
                return draws++ / 2;
            }
        };

        try (var proxies = new Proxies(Ports.from(Map.of("PAYSAGA_SHOP_PORT", "30001")), repeating)) {
            assertThat(proxies.listeners().stream().map(listener -> listener.port()))
                    .hasSize(4)
                    .doesNotHaveDuplicates()
                    .doesNotContain(30_001);
        }
    }

    /** Waits must keep their length: otherwise idle threads use all processors, which is another fault than a wrong clock. */
    @Test
    @Tag("chaos")
    void a_changed_clock_changes_the_time_but_not_the_length_of_waits() throws Exception {
        try (var proxies = new Proxies(Ports.from(Map.of()))) {
            assumeTrue(proxies.hasClocks(), "libfaketime is not installed");
            for (Duration jump : new Duration[] {Duration.ofHours(1), Duration.ofHours(-1)}) {
                proxies.moveClock("order", jump);

                String[] output =
                        run(Waiting.class, proxies.environment("order")).split(" ");

                assertThat(Duration.between(Instant.now(), Instant.parse(output[0])))
                        .isBetween(jump.minusMinutes(5), jump.plusMinutes(5));
                assertThat(Duration.parse(output[1])).isGreaterThan(WAIT.dividedBy(2));
            }
        }
    }

    /** Prints the time and the length of a wait. */
    static final class Waiting {

        public static void main(String[] arguments) {
            long begin = System.nanoTime();
            LockSupport.parkNanos(WAIT.toNanos());
            System.out.print(Instant.now() + " " + Duration.ofNanos(System.nanoTime() - begin));
        }
    }

    private static String run(Class<?> program, Map<String, String> environment)
            throws IOException, InterruptedException {
        var builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin/java").toString(),
                        "-cp",
                        Path.of("target", "test-classes").toString(),
                        program.getName())
                .redirectErrorStream(true);
        builder.environment().putAll(environment);
        Process process = builder.start();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
        return text;
    }
}
