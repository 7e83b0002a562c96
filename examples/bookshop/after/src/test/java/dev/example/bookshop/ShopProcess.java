package dev.example.bookshop;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The bookshop in a process of its own. */
final class ShopProcess implements AutoCloseable {
    private final int port;
    private final Process process;

    ShopProcess(TestShop shop, Class<?>... beans) throws IOException {
        try (var free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        var command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:MetaspaceSize=256m",
                "-XX:ReservedCodeCacheSize=240m",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                BookshopApplication.class.getName(),
                "--server.port=" + port,
                "--spring.main.sources=" + Stream.of(beans).map(Class::getName).collect(Collectors.joining(","))));
        shop.arguments().stream()
                .filter(argument -> !argument.startsWith("--server.port="))
                .forEach(command::add);
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(Path.of("target", "killed.log").toFile())
                .start();
    }

    Customer awaitCustomer() {
        return await().atMost(TestShop.PATIENCE)
                .failFast("see target/killed.log", () -> !process.isAlive())
                .ignoreExceptions()
                .until(() -> new Customer(port).signIn("user"), Objects::nonNull);
    }

    void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        kill();
    }
}
