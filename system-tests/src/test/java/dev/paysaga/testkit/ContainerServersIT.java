package dev.paysaga.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.system.DockerEngine;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Covers the testkit's containers in builds whose other tests use embedded servers. */
@ExtendWith(DockerEngine.class)
@Tag("containers")
final class ContainerServersIT {

    @Test
    void postgresql_keeps_its_port_and_commits_when_it_is_killed() {
        try (var server = new PostgresServer(ServerKind.CONTAINERS, Map.of())) {
            var jdbc = JdbcClient.create(server.createDatabase("order").dataSource());
            jdbc.sql("create table kept as select current_setting('wal_level')").update();

            server.kill();
            server.restart();

            assertThat(jdbc.sql("table kept").query(String.class).single()).isEqualTo("logical");
        }
    }

    @Test
    void kafka_keeps_its_port_and_records_over_a_restart() throws Exception {
        try (var broker = new KafkaBroker(new ContainerKafkaBroker(Map.of()))) {
            broker.createTopics(List.of("kept"), 1);
            Map<String, Object> settings = Map.of("bootstrap.servers", broker.bootstrapServers());
            try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
                producer.send(new ProducerRecord<>("kept", "value")).get();
            }

            broker.stop();
            broker.restart();

            assertThat(broker.read(List.of("kept"))).hasSize(1);
        }
    }
}
