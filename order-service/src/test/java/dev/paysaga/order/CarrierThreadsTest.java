package dev.paysaga.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each case needs its own JVM, because the JDK creates the scheduler of virtual threads once. */
@Tag("services")
class CarrierThreadsTest {

    @ParameterizedTest
    @CsvSource({
        "-XX:ActiveProcessorCount=1, 8",
        "-XX:ActiveProcessorCount=12, 12",
        "-Djdk.virtualThreadScheduler.parallelism=3, 3"
    })
    void the_service_runs_eight_virtual_threads_at_once_unless_cores_or_an_option_say_otherwise(
            String option, int carriers, @TempDir Path folder) throws Exception {
        Path output = folder.resolve("output");
        var command = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                option,
                Probe.class.getName(),
                Integer.toString(carriers));
        command.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        Process process = command.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).isTrue();
        } finally {
            process.destroyForcibly();
        }

        assertThat(Files.readAllLines(output)).last().isEqualTo(carriers + " running, parallelism " + carriers);
    }

    /** Begins to start the service, and then occupies the given number of carriers. */
    static final class Probe {

        private Probe() {}

        public static void main(String[] args) throws InterruptedException {
            assertThatThrownBy(
                            () -> OrderApplication.main(new String[] {"--spring.config.location=classpath:absent.yml"}))
                    .hasMessageContaining("absent.yml");

            int threads = Integer.parseInt(args[0]);
            var notRunning = new CountDownLatch(threads);
            for (int i = 0; i < threads; i++) {
                Thread.startVirtualThread(() -> {
                    notRunning.countDown();
                    while (notRunning.getCount() > 0) {
                        Thread.onSpinWait(); // a thread that blocks would give its carrier to the next one
                    }
                });
            }
            long running = notRunning.await(20, TimeUnit.SECONDS) ? threads : threads - notRunning.getCount();
            System.out.println(
                    running + " running, parallelism " + System.getProperty("jdk.virtualThreadScheduler.parallelism"));
        }
    }
}
