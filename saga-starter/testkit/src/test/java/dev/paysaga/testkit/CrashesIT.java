package dev.paysaga.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.testkit.Post.Fault;
import dev.paysaga.testkit.Post.World;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

final class CrashesIT {

    @AutoClose
    private final KafkaBroker kafka = KafkaBroker.start();

    private final PostgresDatabase database = PostgresServer.shared().createDatabase("post");
    private final JdbcTemplate jdbc = new JdbcTemplate(database.dataSource());
    private final Map<String, Object> properties = TestServers.properties(database, kafka);

    @Test
    void a_correct_application_survives_a_crash_at_each_step_and_a_second_delivery() {
        List<String> steps = crash(
                new World(Fault.NONE),
                application -> assertThat(application
                                .getBean(MeterRegistry.class)
                                .get("paysaga.inbox.events")
                                .tag("outcome", "duplicate")
                                .counter()
                                .count())
                        .isPositive());

        assertThat(steps)
                .satisfiesExactly(
                        step -> assertThat(step).endsWith("publishes Ordered"),
                        step -> assertThat(step).contains("handles Ordered of orders with the key"));
        assertThat(jdbc.queryForList("select from pg_trigger where tgname = 'crash_test'"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"CALL_WITHOUT_KEY, parcels", "KAFKA_TEMPLATE, events", "COUNTER_IN_MEMORY, shipments"})
    void a_planted_fault_fails_the_test(Fault fault, String wrong) {
        assertThatThrownBy(() -> crash(new World(fault), application -> {}))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("The outcome is wrong", "[" + wrong + "]", "Crash 2: ", "idempotency key");
    }

    @Test
    void a_stimulus_without_a_step_fails_the_test() {
        var world = new World(Fault.NONE);

        assertThatThrownBy(() -> Crashes.atEachStep(() -> start(world), post -> {}, post -> true, post -> {}))
                .hasMessageContaining("found no step");
    }

    @Test
    void a_time_out_names_the_last_step_and_the_parked_event() {
        var world = new World(Fault.ALWAYS_THROWS);
        properties.put("saga.handlers.attempts", 1);

        assertThatThrownBy(() -> Crashes.atEachStep(
                        () -> start(world),
                        post -> post.getBean(Post.class).order(),
                        post -> {
                            // As JUnit's @Timeout does.
                            if (!jdbc.queryForList("select from parked_events").isEmpty()) {
                                Thread.currentThread().interrupt();
                            }
                            return false;
                        },
                        post -> {}))
                .hasMessageContainingAll(
                        "Timed out while waiting until the work is done",
                        "The last step: before the commit that handles Ordered",
                        "Parked: Ordered of orders",
                        "no such street");
    }

    @Test
    void a_parked_event_fails_the_test_although_the_outcome_holds() {
        var world = new World(Fault.ALWAYS_THROWS);
        properties.put("saga.handlers.attempts", 1);

        assertThatThrownBy(() -> Crashes.atEachStep(
                        () -> start(world), post -> post.getBean(Post.class).order(), post -> true, post -> {}))
                .hasMessageContainingAll("its event is parked", "no such street");
    }

    private List<String> crash(World world, Consumer<ConfigurableApplicationContext> furtherCheck) {
        return Crashes.atEachStep(
                () -> start(world),
                post -> post.getBean(Post.class).order(),
                post -> !jdbc.queryForList("select from shipment").isEmpty(),
                post -> {
                    assertThat(world.parcelKeys()).as("parcels").hasSize(1);
                    assertThat(kafka.read(List.of("shipments")).stream()
                                    .filter(record -> !record.key().equals("post"))
                                    .map(CrashesIT::id)
                                    .distinct())
                            .as("events")
                            .hasSize(1);
                    assertThat(post.getBean(Post.class).shipments())
                            .as("shipments")
                            .isOne();
                    furtherCheck.accept(post);
                });
    }

    private static String id(ConsumerRecord<String, byte[]> record) {
        Header id = record.headers().lastHeader("ce_id");
        return id == null ? "offset " + record.offset() : new String(id.value(), UTF_8);
    }

    private ConfigurableApplicationContext start(World world) {
        properties.put("spring.application.name", "post");
        properties.put("saga.service-name", "post");
        properties.put("saga.produces", "orders,shipments");
        properties.put("saga.partitions", 1);
        properties.put("spring.main.banner-mode", "off");
        ConfigurableApplicationContext post = new SpringApplicationBuilder(Post.class)
                .initializers(context -> context.getBeanFactory().registerSingleton("world", world))
                .properties(properties)
                .run();
        jdbc.execute("create table if not exists shipment (order_id uuid)");
        return post;
    }
}
