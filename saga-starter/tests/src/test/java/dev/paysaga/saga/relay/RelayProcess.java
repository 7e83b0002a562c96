package dev.paysaga.saga.relay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.SagaAutoConfiguration;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.context.annotation.Configuration;

/** An application that only relays, in a process of its own with a small server's heap. It can be frozen, and its processor time measured. */
final class RelayProcess implements AutoCloseable {

    private final Process process;
    private final Path log;

    /** @param classPath may begin with another version of the starter */
    RelayProcess(RelayFixture outbox, String classPath) throws IOException {
        log = Files.createTempFile("relay-process", ".log");
        log.toFile().deleteOnExit();
        process = new ProcessBuilder(List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-Xmx128m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-cp",
                        classPath,
                        Application.class.getName(),
                        "--spring.application.name=benchmark",
                        "--spring.main.web-application-type=none",
                        "--spring.main.keep-alive=true",
                        "--spring.datasource.url=" + outbox.database.url(),
                        "--spring.datasource.username=" + outbox.database.username(),
                        "--spring.datasource.password=" + outbox.database.password(),
                        "--spring.kafka.bootstrap-servers=" + outbox.broker.bootstrapServers(),
                        "--saga.produces=" + outbox.topic,
                        "--saga.relay.username=" + outbox.database.relayUsername(),
                        "--saga.relay.password=" + outbox.database.relayPassword(),
                        "--saga.relay.slot-name=" + outbox.database.name()))
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        // The process must end with the benchmark, also if that is killed by a signal.
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
    }

    static String classPathWith(String jar) {
        return jar + File.pathSeparator + System.getProperty("java.class.path");
    }

    /** Processor time since the start, of all threads. */
    Duration processorTime() throws IOException {
        requireAlive();
        return process.info().totalCpuDuration().orElseThrow();
    }

    void requireAlive() throws IOException {
        if (!process.isAlive()) {
            throw new IllegalStateException("The relay's process has ended:\n" + Files.readString(log));
        }
    }

    void signal(String name) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid())
                        .start()
                        .waitFor())
                .isZero();
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }

    /** The application of the process. */
    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({
        SslAutoConfiguration.class,
        DataSourceAutoConfiguration.class,
        JdbcTemplateAutoConfiguration.class,
        KafkaAutoConfiguration.class,
        SagaAutoConfiguration.class,
        RelayAutoConfiguration.class
    })
    static class Application {

        public static void main(String... arguments) {
            SpringApplication.run(Application.class, arguments);
        }
    }
}
