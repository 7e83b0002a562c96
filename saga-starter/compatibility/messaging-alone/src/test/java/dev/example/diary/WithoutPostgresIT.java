package dev.example.diary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.saga.SagaDatabase;
import dev.paysaga.saga.outbox.EventPublisher;
import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.testkit.PostgresServer;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.util.ClassUtils;

/** When the library turns itself off, and when it refuses to. H2 is on the class path. */
@ExtendWith(OutputCaptureExtension.class)
final class WithoutPostgresIT {
    private static final String H2 = "jdbc:h2:mem:diary";

    private final ApplicationContextRunner withoutDatabase = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(autoConfigurationsOfTheLibrary()))
            .withPropertyValues("spring.application.name=diary", "saga.relay.username=relay");
    private final ApplicationContextRunner application =
            withoutDatabase.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class));

    @ParameterizedTest
    @CsvSource({
        "spring.datasource.url=" + H2 + ", the DataSource is H2",
        "spring.datasource.name=embedded-by-default, the DataSource is H2",
        "spring.test.database.replace=any, the DataSource is H2",
        "saga.enabled=false, saga.enabled is false"
    })
    void in_a_test_it_is_off_and_says_so_once(String property, String reason, CapturedOutput log) {
        application.withPropertyValues(property).run(context -> {
            assertThat(context).doesNotHaveBean(SagaDatabase.class).hasBean("peerAccessHealthIndicator");
            publish(context);
        });

        assertThat(log).containsOnlyOnce("Paysaga is off").contains(reason);
    }

    @Test
    void in_a_test_it_is_off_without_a_data_source(CapturedOutput log) {
        withoutDatabase.run(WithoutPostgresIT::publish);

        assertThat(log).containsOnlyOnce("the DataSource is missing");
    }

    @ParameterizedTest
    @CsvSource({
        "spring.datasource.url=" + H2 + ", the DataSource is H2",
        "spring.datasource.name=embedded-by-default, the DataSource is H2",
        "spring.autoconfigure.exclude=org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration, the DataSource is missing"
    })
    void outside_a_test_it_does_not_start_unless_it_is_turned_off(String property, String reason) {
        assertThatThrownBy(() -> startOutsideTest(property).close())
                .rootCause()
                .hasMessageContainingAll(reason, "saga.enabled=false");

        try (var off = startOutsideTest(property, "saga.enabled=false")) {
            off.getBeanProvider(TransactionOperations.class)
                    .getIfAvailable(TransactionOperations::withoutTransaction)
                    .executeWithoutResult(status -> publish(off));
        }
    }

    @EnableAutoConfiguration
    static class Plain {}

    private static ConfigurableApplicationContext startOutsideTest(String... properties) {
        return new SpringApplicationBuilder(Plain.class)
                .web(WebApplicationType.NONE)
                .properties("spring.application.name=diary", "saga.relay.username=relay")
                .properties(properties)
                .run();
    }

    @Test
    void if_it_is_required_or_cannot_tell_it_names_the_database_and_does_not_start() {
        var refused = List.of(
                application.withPropertyValues("saga.enabled=true"),
                application.withBean(DataSource.class, () -> new DriverManagerDataSource(H2)),
                application.withBean(JdbcConnectionDetails.class, () -> new ServiceConnection(H2, "sa", "")));

        refused.forEach(each -> each.run(context ->
                assertThat(context).getFailure().hasStackTraceContaining("the DataSource is H2. To run without")));
    }

    @Test
    void it_is_never_off_on_postgresql_unless_it_is_told() {
        PostgresDatabase database = PostgresServer.shared().createDatabase("hidden");
        var hidden = application
                .withPropertyValues("spring.datasource.url=" + H2)
                .withBean(DataSource.class, database::dataSource);

        hidden.run(context -> assertThat(context).getFailure().hasMessageContaining("set saga.enabled=true"));
        hidden.withPropertyValues("saga.enabled=false").run(WithoutPostgresIT::publish);
    }

    private record ServiceConnection(String getJdbcUrl, String getUsername, String getPassword)
            implements JdbcConnectionDetails {}

    private static void publish(ApplicationContext context) {
        context.getBean(EventPublisher.class).publish("changes", "key", new Diary.PageChanged("word"));
    }

    private static Class<?>[] autoConfigurationsOfTheLibrary() {
        return ImportCandidates.load(AutoConfiguration.class, null).getCandidates().stream()
                .filter(name -> name.startsWith("dev.paysaga."))
                .map(name -> ClassUtils.resolveClassName(name, null))
                .toArray(Class<?>[]::new);
    }
}
