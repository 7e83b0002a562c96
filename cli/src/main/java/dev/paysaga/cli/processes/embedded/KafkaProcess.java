package dev.paysaga.cli.processes.embedded;

import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.Ports;
import dev.paysaga.cli.processes.Probe;
import dev.paysaga.cli.processes.StackFailure;
import dev.paysaga.events.PaymentSaga;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.NewTopic;
import picocli.CommandLine.Command;

/** The Kafka broker with the topics of the saga. */
public final class KafkaProcess implements StackProcess {

    /** Allows up to twelve replicas of a service. */
    private static final int PARTITIONS = 12;

    private final Layout layout;
    private final Ports ports;
    private final Wiring wiring;
    private final boolean archiving;

    /** @param archiving whether to create the {@link ClassArchive} if there is none */
    KafkaProcess(Layout layout, Ports ports, Wiring wiring, boolean archiving) {
        this.layout = layout;
        this.ports = ports;
        this.wiring = wiring;
        this.archiving = archiving;
    }

    @Override
    public String name() {
        return "kafka";
    }

    @Override
    public List<Ports.Port> ports() {
        return List.of(ports.of(name()), ports.controller());
    }

    @Override
    public Command prepare() {
        Path settings = layout.data("kafka.properties");
        Layout.write(settings, settings());
        Path program = layout.commandLine();
        return new JavaCommand(layout, name(), 288)
                .withClassesOf(new BuildFolder(layout, name(), program), archiving)
                .add(new Tuning(layout).options())
                .add("-Djava.util.logging.config.file=" + logging())
                .add("-cp", program.toString(), "dev.paysaga.cli.broker.BrokerMain", settings.toString())
                .in(layout.state(), Map.of());
    }

    private String settings() {
        return """
                process.roles=broker,controller
                node.id=1
                listeners=PLAINTEXT://127.0.0.1:%1$d,CONTROLLER://127.0.0.1:%2$d%5$s
                advertised.listeners=PLAINTEXT://127.0.0.1:%1$d%6$s
                controller.listener.names=CONTROLLER
                listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT%7$s
                controller.quorum.voters=1@127.0.0.1:%2$d
                log.dirs=%3$s
                # A request for an unknown topic is an error.
                auto.create.topics.enable=false
                num.partitions=%4$d
                default.replication.factor=1
                min.insync.replicas=1
                offsets.topic.replication.factor=1
                offsets.topic.num.partitions=8
                transaction.state.log.replication.factor=1
                transaction.state.log.min.isr=1
                transaction.state.log.num.partitions=4
                share.coordinator.state.topic.replication.factor=1
                share.coordinator.state.topic.min.isr=1
                share.coordinator.state.topic.num.partitions=4
                group.initial.rebalance.delay.ms=0
                group.min.session.timeout.ms=2000
                broker.session.timeout.ms=3000
                broker.heartbeat.interval.ms=500
                # By default, an idle controller writes an empty record to disk twice per second.
                metadata.max.idle.interval.ms=0
                num.recovery.threads.per.data.dir=4
                num.network.threads=2
                num.io.threads=4
                background.threads=2
                log.cleaner.dedupe.buffer.size=4194304
                log.index.size.max.bytes=1048576
                # Acknowledged records survive SIGKILL in the page cache. A local stack is not protected against power failures.
                log.retention.hours=168
                # Benchmarks read from it when an event had arrived.
                log.message.timestamp.type=LogAppendTime
                log.segment.bytes=67108864
                """.formatted(
                        ports.of(name()).number(),
                        ports.controller().number(),
                        layout.data(name()).toString().replace("\\", "\\\\"),
                        PARTITIONS,
                        additional(listener -> listener.name() + "://127.0.0.1:" + listener.port()),
                        additional(listener -> listener.name() + "://127.0.0.1:" + listener.advertised()),
                        additional(listener -> listener.name() + ":PLAINTEXT"));
    }

    private String additional(Function<Wiring.Listener, String> entry) {
        return wiring.listeners().stream()
                .map(listener -> "," + entry.apply(listener))
                .collect(Collectors.joining());
    }

    private Path logging() {
        Path file = layout.data("logging.properties");
        Layout.write(file, """
                handlers=java.util.logging.ConsoleHandler
                .level=WARNING
                kafka.server.level=INFO
                java.util.logging.ConsoleHandler.level=INFO
                java.util.logging.ConsoleHandler.formatter=java.util.logging.SimpleFormatter
                java.util.logging.SimpleFormatter.format=%1$tFT%1$tT.%1$tLZ %4$s %3$s %5$s%6$s%n
                """);
        return file;
    }

    @Override
    public boolean ready() {
        if (!Probe.listens(ports.of(name()).number())) {
            return false;
        }
        try (Admin admin = admin()) {
            return !admin.describeCluster().nodes().get(10, TimeUnit.SECONDS).isEmpty();
        } catch (ExecutionException | TimeoutException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Creates missing topics before the services start, because a consumer notices a new topic only after minutes. */
    @Override
    public void complete() {
        try (Admin admin = admin()) {
            Set<String> present = admin.listTopics().names().get(60, TimeUnit.SECONDS);
            List<NewTopic> missing = PaymentSaga.topics().stream()
                    .filter(topic -> !present.contains(topic))
                    .map(topic -> new NewTopic(topic, Optional.of(PARTITIONS), Optional.empty())
                            .configs(Map.of("cleanup.policy", "delete")))
                    .toList();
            admin.createTopics(missing).all().get(60, TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new StackFailure(
                    "Cannot create the topics: " + e.getMessage() + ". See " + Layout.command("logs kafka"), e);
        } catch (InterruptedException e) {
            throw StackFailure.interrupted(e);
        }
    }

    private Admin admin() {
        return Admin.create(Map.of(
                AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG,
                ports.bootstrapServers(),
                AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG,
                5_000,
                AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG,
                60_000,
                AdminClientConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG,
                200));
    }
}
