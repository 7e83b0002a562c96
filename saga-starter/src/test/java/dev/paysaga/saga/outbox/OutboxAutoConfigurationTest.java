package dev.paysaga.saga.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.inbox.ServiceContexts;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

final class OutboxAutoConfigurationTest {

    @ParameterizedTest
    @ValueSource(strings = {"SAGA_SCHEMAREGISTRY", "SAGA_SCHEMA_REGISTRY"})
    void environment_variables_reach_the_registry_client(String prefix) {
        var variables = new SystemEnvironmentPropertySource(
                "test-systemEnvironment", Map.of(prefix + "_PROPERTIES_BASIC_AUTH_CREDENTIALS_SOURCE", "UNKNOWN"));

        ServiceContexts.BARE
                .withInitializer(
                        context -> context.getEnvironment().getPropertySources().addFirst(variables))
                .run(context -> assertThat(context).getFailure().hasMessageContaining("basic.auth.credentials.source"));
    }
}
