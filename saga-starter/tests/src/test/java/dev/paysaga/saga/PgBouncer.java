package dev.paysaga.saga;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.testkit.PostgresServer;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The installed PgBouncer in transaction mode, in front of one database. Skips the test if there is none. */
final class PgBouncer implements AutoCloseable {

    private final Process process;
    private final String url;

    /** @param ignored startup parameters that it drops instead of refusing the connection */
    PgBouncer(Path directory, PostgresDatabase database, String ignored) throws IOException {
        Optional<Path> program = Stream.concat(
                        Stream.of(System.getenv("PATH").split(File.pathSeparator)), Stream.of("/usr/sbin"))
                .map(folder -> Path.of(folder, "pgbouncer"))
                .filter(Files::isExecutable)
                .findFirst();
        assumeTrue(program.isPresent(), "pgbouncer is not installed: services are not tested behind a pooler");
        int port;
        try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        Path settings = Files.writeString(directory.resolve("pgbouncer.ini"), """
                [databases]
                %s = host=127.0.0.1 port=%d user=%s password=%s
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = %d
                unix_socket_dir =
                auth_type = any
                pool_mode = transaction
                server_round_robin = 1
                min_pool_size = 3
                ignore_startup_parameters = %s
                """.formatted(
                        database.name(),
                        PostgresServer.shared().port(),
                        database.username(),
                        database.password(),
                        port,
                        ignored));
        var command = new ArrayList<>(List.of(program.orElseThrow().toString(), "--quiet", settings.toString()));
        if (System.getProperty("user.name").equals("root")) {
            command.add("--user=nobody"); // it does not run as root
        }
        process = new ProcessBuilder(command).start();
        url = "jdbc:postgresql://127.0.0.1:" + port + "/" + database.name();
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .untilAsserted(() -> new Socket("127.0.0.1", port).close());
    }

    String url() {
        return url;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
