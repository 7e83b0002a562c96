package dev.paysaga.saga.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.SagaProperties;
import dev.paysaga.saga.workorder.WorkOrders;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.sql.DataSource;
import org.apache.avro.specific.SpecificRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;

final class InboxAutoConfigurationTest {

    private final ApplicationContextRunner bare = ServiceContexts.BARE;
    private final ApplicationContextRunner service = ServiceContexts.SERVICE;

    @Test
    void a_service_without_a_participant_is_told_what_to_declare() {
        bare.withUserConfiguration(ServiceContexts.Language.class)
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessage("This service consumes no events: declare a bean of type Participant, or set"
                                + " saga.consumer.enabled=false if it only publishes."));
    }

    @ParameterizedTest
    @CsvSource({"false, inner outer", "true, outer"})
    void all_participants_take_part_unless_one_is_primary(boolean primary, String expected) {
        bare.withUserConfiguration(ServiceContexts.Language.class)
                .withPropertyValues("saga.consumer.enabled=false")
                .withBean("inner", Named.class, () -> new Named(Set.of("inner")))
                .withBean("outer", Named.class, () -> new Named(Set.of("outer")), bean -> bean.setPrimary(primary))
                .run(context -> assertThat(
                                context.getBean(CommandExecutor.class).workOrderKinds())
                        .containsExactlyInAnyOrder(expected.split(" ")));
    }

    private record Named(Set<String> workOrderKinds) implements Participant<String> {

        @Override
        public Map<Lane, Set<String>> topics() {
            return Map.of();
        }

        @Override
        public String load(Collection<ReceivedEvent> events) {
            return "";
        }

        @Override
        public List<SpecificRecord> react(ReceivedEvent event, String world) {
            return List.of();
        }

        @Override
        public void save(String world) {}
    }

    @Test
    void a_service_without_a_language_is_told_what_to_declare() {
        bare.withPropertyValues("saga.consumer.enabled=false")
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageStartingWith("This service has no language: declare a bean of type EventCatalog"));
    }

    @Test
    void the_starter_backs_off_to_the_services_own_beans() {
        var own = new SimpleDriverDataSource(new org.postgresql.Driver(), "jdbc:postgresql://127.0.0.1:1/own");
        service.withBean("own", DataSource.class, () -> own)
                .withBean(
                        "mine",
                        WorkOrders.class,
                        () -> new WorkOrders(new org.springframework.jdbc.core.JdbcTemplate(own)))
                .run(context -> {
                    assertThat(context.getBean(DataSource.class)).isSameAs(own);
                    assertThat(context).hasSingleBean(WorkOrders.class).doesNotHaveBean("sagaWorkOrders");
                });
    }

    @Test
    void the_name_of_the_application_names_the_service_unless_it_has_another() {
        service.run(context ->
                assertThat(context.getBean(SagaProperties.class).serviceName()).isEqualTo("shop"));
        service.withPropertyValues("saga.service-name=till")
                .run(context -> assertThat(context.getBean(SagaProperties.class).serviceName())
                        .isEqualTo("till"));
    }

    @Test
    void the_removed_sender_switch_is_accepted_if_it_parks() {
        service.withPropertyValues("saga.admission.other-senders=park")
                .run(context -> assertThat(context).hasSingleBean(Senders.class));
    }

    @Test
    void defaults_are_those_of_the_documentation() {
        service.run(context -> {
            SagaProperties saga = context.getBean(SagaProperties.class);
            assertThat(saga.partitions()).isEqualTo(12);
            assertThat(saga.replicationFactor()).isEqualTo((short) -1);
            assertThat(saga.consumer().concurrency()).isEqualTo(1);
            assertThat(saga.consumer().maxPollRecords()).isEqualTo(500);
            assertThat(saga.consumer().compensationRate()).isEqualTo(100);
            assertThat(saga.consumer().compensationShare()).isEqualTo(0.1);
            assertThat(saga.consumer().firstBackOff()).isEqualTo(Duration.ofMillis(100));
            assertThat(saga.consumer().maxBackOff()).isEqualTo(Duration.ofSeconds(5));
            assertThat(saga.inbox().retention()).isEqualTo(Duration.ofDays(15));
        });
    }

    @ParameterizedTest
    @CsvSource({
        // setting                          | what is said about it
        "spring.application.name=            , saga.service-name",
        "saga.partitions=0                   , saga.partitions must be at least 1",
        "saga.replication-factor=0           , saga.replication-factor must be at least 1",
        "saga.consumer.concurrency=0         , saga.consumer.concurrency must be at least 1",
        "saga.consumer.concurrency=4         , saga.consumer.compensation-pool must be at least saga.consumer.concurrency",
        "saga.consumer.max-poll-records=0    , saga.consumer.max-poll-records must be at least 1",
        "saga.consumer.compensation-rate=-1  , saga.consumer.compensation-rate must not be negative",
        "saga.consumer.compensation-share=0  , saga.consumer.compensation-share must be above 0 and at most 1",
        "saga.consumer.compensation-share=1.1, saga.consumer.compensation-share must be above 0 and at most 1",
        "saga.consumer.compensation-share=NaN, saga.consumer.compensation-share must be above 0 and at most 1",
        "saga.admission.other-senders=apply  , saga.admission.senders",
        "saga.inbox.retention=1d             , saga.inbox.retention must be longer than saga.outbox.retention",
    })
    void a_setting_that_makes_no_sense_is_named(String setting, String message) {
        service.withPropertyValues(setting)
                .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining(message));
    }
}
