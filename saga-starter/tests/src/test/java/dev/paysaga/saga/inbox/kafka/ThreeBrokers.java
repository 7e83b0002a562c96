package dev.paysaga.saga.inbox.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;

/** A Kafka cluster with a separate controller. All nodes but {@link #FAULTY} run in this JVM, where they start faster. */
final class ThreeBrokers implements AutoCloseable {

    static final List<Integer> IDS = List.of(1, 2, 3);

    /** Runs in a child process, and reaches the controller through a {@link Cable}. */
    static final int FAULTY = 3;

    private static final int CONTROLLER = 0;
    private static final int CABLED_LISTENER = 4;

    private final Path directory;
    private final String clusterId = Uuid.randomUuid().toString();
    private final List<Integer> ports = freePorts(CABLED_LISTENER + 1);
    private final Cable cable = new Cable(ports.get(CABLED_LISTENER));
    private final NavigableMap<Integer, KafkaRaftServer> servers = new TreeMap<>();
    private final List<Process> children = new ArrayList<>();

    ThreeBrokers(Path directory) throws IOException {
        this.directory = directory;
    }

    void startAll() throws IOException {
        for (int id : List.of(CONTROLLER, FAULTY, 1, 2)) {
            Files.writeString(file(id), settings(id));
            String[] format = {"format", "-c", file(id).toString(), "-t", clusterId};
            StorageTool.execute(format, new PrintStream(OutputStream.nullOutputStream(), false, UTF_8));
            start(id);
        }
    }

    String bootstrapServers() {
        return IDS.stream().map(this::address).collect(Collectors.joining(","));
    }

    String address(int id) {
        return "127.0.0.1:" + ports.get(id);
    }

    void start(int id) throws IOException {
        if (id != FAULTY) {
            servers.put(id, boot(file(id).toString()));
            return;
        }
        Process child = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Xmx512m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        ThreeBrokers.class.getName(),
                        file(id).toString())
                .redirectErrorStream(true)
                .redirectOutput(
                        directory.resolve("child-" + children.size() + ".log").toFile())
                .start();
        children.add(child);
        // A paused child cannot notice the end of its input.
        Runtime.getRuntime().addShutdownHook(new Thread(child::destroyForcibly));
    }

    /** A controlled shutdown. */
    void stop(int id) throws IOException, InterruptedException {
        if (id == FAULTY) {
            signalFaulty("TERM");
            Replica.await("the end of the broker", () -> !children.getLast().isAlive());
        } else {
            servers.remove(id).shutdown();
        }
    }

    void signalFaulty(String signal) throws IOException, InterruptedException {
        var kill = new ProcessBuilder(
                "sh", "-c", "kill -" + signal + " " + children.getLast().pid());
        assertThat(kill.start().waitFor()).as("the exit code of kill").isZero();
    }

    /** Clients and the other brokers still reach it. */
    void disconnectFaultyFromController() throws IOException {
        cable.close();
    }

    @Override
    public void close() throws IOException {
        children.forEach(child -> child.destroyForcibly().onExit().join());
        cable.close();
        servers.descendingMap().values().forEach(KafkaRaftServer::shutdown);
    }

    /** The child process. Its input ends with the test's JVM, even if that is killed. */
    public static void main(String[] arguments) throws IOException {
        KafkaRaftServer server = boot(arguments[0]);
        Runtime.getRuntime().addShutdownHook(new Thread(server::shutdown));
        System.in.transferTo(OutputStream.nullOutputStream());
        Runtime.getRuntime().halt(0);
    }

    private static KafkaRaftServer boot(String file) throws IOException {
        var server = new KafkaRaftServer(KafkaConfig.fromProps(Utils.loadProps(file), false), Time.SYSTEM);
        server.startup();
        return server;
    }

    private Path file(int id) {
        return directory.resolve(id + ".properties");
    }

    /** The cable has its own listener, because a broker would otherwise learn the controller's direct address. */
    private String settings(int id) {
        String cabled = "127.0.0.1:" + cable.port();
        String ofController = """
                process.roles=controller
                controller.listener.names=DIRECT,CABLED
                listeners=DIRECT://%1$s,CABLED://%2$s
                advertised.listeners=DIRECT://%1$s,CABLED://%3$s
                """.formatted(address(CONTROLLER), address(CABLED_LISTENER), cabled);
        String ofBroker = """
                process.roles=broker
                controller.listener.names=%s
                listeners=PLAINTEXT://%s
                """.formatted(id == FAULTY ? "CABLED" : "DIRECT", address(id));
        String common = """
                node.id=%s
                log.dirs=%s
                controller.quorum.voters=0@%s
                listener.security.protocol.map=PLAINTEXT:PLAINTEXT,DIRECT:PLAINTEXT,CABLED:PLAINTEXT
                min.insync.replicas=2
                auto.create.topics.enable=false
                offsets.topic.num.partitions=1
                group.initial.rebalance.delay.ms=0
                group.min.session.timeout.ms=2000
                log.cleaner.dedupe.buffer.size=4194304
                broker.heartbeat.interval.ms=500
                initial.broker.registration.timeout.ms=180000
                """.formatted(id, directory.resolve("data-" + id), id == FAULTY ? cabled : address(CONTROLLER));
        return common + (id == CONTROLLER ? ofController : ofBroker);
    }

    /** Above the test kit's ports and below those that systems assign, so that a stopped broker's port stays free. */
    private static List<Integer> freePorts(int count) throws IOException {
        var free = new ArrayList<Integer>();
        for (int port = ThreadLocalRandom.current().nextInt(21_000, 32_000); free.size() < count; port++) {
            try (var socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
                free.add(socket.getLocalPort());
            } catch (BindException e) {
                // In use.
            }
        }
        return free;
    }
}
