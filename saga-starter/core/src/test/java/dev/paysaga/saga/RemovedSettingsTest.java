package dev.paysaga.saga;

import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

final class RemovedSettingsTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            saga.old-switch,   on,      true
            saga.oldSwitch,    on,      true
            saga.old_switch,   on,      true
            SAGA_OLDSWITCH,    on,      true
            SAGA_OLD_SWITCH,   on,      true
            saga.old-switch,   ' OFF ', false
            SAGA_OLDSWITCH,    '',      false
            saga.other-switch, on,      false
            """)
    void a_removed_setting_stops_the_start_in_any_spelling_unless_its_value_is_harmless(
            String name, String value, boolean stops) {
        var environment = new MockEnvironment();
        Map<String, Object> values = Map.of(name, value);
        environment
                .getPropertySources()
                .addFirst(
                        name.startsWith("SAGA")
                                ? new SystemEnvironmentPropertySource("systemEnvironment", values)
                                : new MapPropertySource("file", values));

        var start =
                assertThatCode(() -> RemovedSettings.refuse(environment, "saga.old-switch", "Set saga.new.", "off"));

        if (stops) {
            start.hasMessageContainingAll("saga.old-switch", "Set saga.new.");
        } else {
            start.doesNotThrowAnyException();
        }
    }
}
