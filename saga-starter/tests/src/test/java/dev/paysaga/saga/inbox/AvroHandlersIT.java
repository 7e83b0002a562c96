package dev.paysaga.saga.inbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.parking.ParkedEvents;
import dev.paysaga.testkit.TestServers;
import dev.paysaga.wire.ConfluentWire;
import dev.paysaga.wire.EventCatalog;
import dev.paysaga.wire.EventRoute;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.avro.Schema;
import org.apache.avro.specific.SpecificRecord;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/** Two releases of an application whose methods take Avro events. */
final class AvroHandlersIT {

    private static final String TOPIC = "avro-handlers";

    private final Map<String, Object> properties = TestServers.properties("avro");
    private long offset;

    @EnableAutoConfiguration
    static class OldRelease implements EventCatalog {

        final List<String> notes = new CopyOnWriteArrayList<>();

        @EventHandler(topic = TOPIC)
        void on(Counted counted) {
            notes.add("counted");
        }

        @Override
        public EventRoute route(SpecificRecord event) {
            throw new IllegalArgumentException("it publishes nothing");
        }

        @Override
        public Collection<Schema> schemasOf(String topic) {
            return List.of(Counted.SCHEMA$);
        }
    }

    static class NewRelease extends OldRelease {

        @EventHandler(topic = TOPIC)
        void on(Bumped bumped) {
            notes.add("bumped");
        }

        @Override
        public Collection<Schema> schemasOf(String topic) {
            return List.of(Counted.SCHEMA$, Bumped.SCHEMA$);
        }
    }

    @Test
    void the_old_release_holds_an_event_that_only_the_new_one_knows() {
        try (var old = start(OldRelease.class)) {
            receive(old, new Bumped(Counters.counter(1), 1, "never handled"));

            try (var added = start(NewRelease.class)) {
                receive(old, new Bumped(Counters.counter(1), 1, ""));
                receive(old, new Counted(Counters.counter(1), 1, ""));
                added.getBean(ParkedEvents.class).continueHeld();

                assertThat(old.getBean(OldRelease.class).notes).isEmpty();
                assertThat(added.getBean(NewRelease.class).notes).containsExactly("bumped", "counted");
            }
        }
    }

    private ConfigurableApplicationContext start(Class<?> release) {
        return new SpringApplicationBuilder(release)
                .web(WebApplicationType.NONE)
                .properties(properties)
                .properties("spring.application.name=avro", "saga.consumer.enabled=false", "saga.relay.enabled=false")
                .run();
    }

    private void receive(ConfigurableApplicationContext replica, SpecificRecord event) {
        byte[] value = replica.getBean(ConfluentWire.class).encode(TOPIC, event);
        replica.getBean(InboxProcessor.class)
                .process(List.of(new ConsumerRecord<>(TOPIC, 0, offset++, "key".getBytes(UTF_8), value)));
    }
}
