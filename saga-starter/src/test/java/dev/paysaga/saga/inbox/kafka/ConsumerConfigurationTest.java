package dev.paysaga.saga.inbox.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.inbox.InboxProcessor;
import dev.paysaga.saga.inbox.Lane;
import dev.paysaga.saga.inbox.ServiceContexts;
import dev.paysaga.saga.parking.ParkedEvents;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.postgresql.Driver;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;

final class ConsumerConfigurationTest {

    private final ApplicationContextRunner service = ServiceContexts.SERVICE;

    @Test
    void each_lane_with_topics_has_a_container() {
        service.run(context -> {
            assertThat(context).hasSingleBean(InboxProcessor.class).hasSingleBean(ParkedEvents.class);
            assertThat(context.getBean(ConsumerLifecycle.class).lanes())
                    .extracting(lane -> lane.container().getGroupId())
                    .containsExactly("shop.forward", "shop.compensation");
        });
    }

    @Test
    void a_lane_without_topics_has_no_container() {
        service.withPropertyValues("test.topics=forward")
                .run(context -> assertThat(
                                context.getBean(ConsumerLifecycle.class).lanes())
                        .singleElement()
                        .satisfies(lane -> assertThat(lane.lane()).isEqualTo(Lane.FORWARD)));
    }

    @Test
    void health_names_the_reason_when_the_database_refuses() {
        var refusing = new SimpleDriverDataSource(new Driver(), "jdbc:postgresql://127.0.0.1:1/nowhere");
        service.withBean(DataSource.class, () -> refusing).run(context -> {
            Health health = context.getBean(ConsumerHealth.class).health();

            assertThat(health.getStatus()).isEqualTo(Status.DOWN);
            assertThat(health.getDetails()).containsKeys("forward", "compensation");
            assertThat(health.getDetails().get("database").toString()).contains("Connection to 127.0.0.1:1 refused");
        });
    }

    @Test
    void a_service_that_only_announces_needs_no_participant() {
        ServiceContexts.BARE
                .withUserConfiguration(ServiceContexts.Language.class)
                .withPropertyValues("saga.consumer.enabled=false")
                .run(context -> {
                    assertThat(context).hasNotFailed().doesNotHaveBean(InboxProcessor.class);
                    assertThat(context.getBean(ConsumerLifecycle.class).lanes()).isEmpty();
                });
    }
}
