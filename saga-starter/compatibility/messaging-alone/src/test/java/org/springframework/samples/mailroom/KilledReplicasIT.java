package org.springframework.samples.mailroom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.saga.inbox.EventHandler;
import dev.paysaga.saga.inbox.ReceivedEvent;
import dev.paysaga.testkit.KafkaBroker;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.jdbc.core.JdbcOperations;

/** Replicas in processes of their own are killed, join and miss records, while slow and failing events are in flight. */
final class KilledReplicasIT {

    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final int PARTITIONS = 4;
    private static final List<String> KEYS = List.of("slow", "flaky", "unreachable", "a", "b", "c", "d", "e", "f", "g");

    /** It only publishes. */
    private final RunningMailroom mail = new RunningMailroom("killed");

    private final List<Process> replicas = new ArrayList<>();
    private int rounds;

    record Numbered(int number) {}

    static class Replica {
        private final Set<UUID> failed = ConcurrentHashMap.newKeySet();
        private final JdbcOperations jdbc;

        Replica(JdbcOperations jdbc) {
            this.jdbc = jdbc;
        }

        public static void main(String[] arguments) throws IOException {
            new SpringApplicationBuilder(Mailroom.class, Replica.class).run(arguments);
            // Ends with the test's process.
            System.in.readAllBytes();
            Runtime.getRuntime().halt(0);
        }

        @EventHandler(topic = "${mail.topic}")
        void on(Numbered event, ReceivedEvent received) throws ConnectException {
            String key = received.key();
            jdbc.update(
                    "insert into journal (key, number, process) values (?, ?, ?)",
                    key,
                    event.number(),
                    ProcessHandle.current().pid());
            if (key.equals("slow")) {
                jdbc.execute("select pg_sleep(0.1)");
            } else if (key.equals("flaky") && event.number() % 20 == 0 && failed.add(received.id())) {
                throw new IllegalStateException("a glitch");
            } else if (key.equals("unreachable")
                    && jdbc.queryForObject("select exists (select from outage)", Boolean.class)) {
                throw new ConnectException("refused");
            }
            jdbc.update(
                    "update total set events = ?", jdbc.queryForObject("select events from total", Integer.class) + 1);
        }
    }

    @AfterEach
    void stop() {
        replicas.forEach(Process::destroyForcibly);
        mail.close();
    }

    @Test
    void every_event_takes_effect_once_and_in_its_keys_order() throws Exception {
        mail.jdbc.execute("""
                create table journal (position serial, key text, number int, process bigint);
                create table total as select 0 as events;
                create table outage as select""");
        mail.properties.put("saga.partitions", PARTITIONS);
        mail.properties.put("saga.consumer.enabled", false);
        mail.start(Replica.class);

        Process first = startReplica();
        Process second = startReplica();
        kill(first);
        Process third = startReplica();
        kill(second);
        kill(third);

        publishRound();
        await().atMost(PATIENCE).until(() -> deleteAllRecords() >= (long) rounds * KEYS.size());
        mail.jdbc.update("delete from outage");
        startReplica();

        await().atMost(PATIENCE).until(() -> count("select count(*) from journal") >= (long) rounds * KEYS.size());
        for (String key : KEYS) {
            assertThat(mail.jdbc.queryForList(
                            "select number from journal where key = ? order by position", Integer.class, key))
                    .as(key)
                    .containsExactlyElementsOf(
                            IntStream.range(0, rounds).boxed().toList());
        }
        assertThat(count("select events from total")).isEqualTo(rounds * KEYS.size());
        assertThat(count("select count(*) from parked_events")).isZero();
        assertThat(count("select count(*) from lane_gaps")).isPositive();
    }

    /** Publishes until the new replica has handled events. */
    private Process startReplica() throws IOException {
        var command = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElseThrow(),
                "-Xmx192m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                Replica.class.getName()));
        var properties = new HashMap<>(mail.properties);
        properties.put("saga.consumer.enabled", true);
        properties.forEach((name, value) -> command.add("--" + name + "=" + value));
        Process replica = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(Path.of("target", "killed-replica-" + replicas.size() + ".log")
                        .toFile())
                .start();
        replicas.add(replica);
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(500)).until(() -> {
            publishRound();
            return count("select count(*) from journal where process = " + replica.pid()) >= 10;
        });
        return replica;
    }

    private void kill(Process replica) throws InterruptedException {
        IntStream.range(0, 10).forEach(round -> publishRound());
        replica.destroyForcibly().waitFor();
    }

    private void publishRound() {
        int number = rounds++;
        KEYS.forEach(key -> mail.publish(key, new Numbered(number)));
    }

    /** Returns how many records the topic has had. */
    private long deleteAllRecords() throws Exception {
        var all = new HashMap<TopicPartition, RecordsToDelete>();
        IntStream.range(0, PARTITIONS)
                .forEach(partition ->
                        all.put(new TopicPartition(mail.name, partition), RecordsToDelete.beforeOffset(-1)));
        try (Admin admin =
                Admin.create(Map.of("bootstrap.servers", KafkaBroker.shared().bootstrapServers()))) {
            long records = 0;
            for (var deleted : admin.deleteRecords(all).lowWatermarks().values()) {
                records += deleted.get().lowWatermark();
            }
            return records;
        }
    }

    private int count(String query) {
        return mail.jdbc.queryForObject(query, Integer.class);
    }
}
