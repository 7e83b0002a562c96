package dev.paysaga.saga.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.saga.approval.ApprovalLimits;
import dev.paysaga.saga.approval.Stake;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.ByteArrayResource;

class ApprovalLimitsTest {

    @ParameterizedTest
    @CsvSource({
        "EUR, 5000, false",
        "EUR, -5000, false",
        "EUR, 5001, true",
        "EUR, -5001, true",
        "EUR, -9223372036854775808, true",
        "USD, 1, true",
        "USD, 0, false"
    })
    void the_limit_applies_to_the_absolute_value_and_is_zero_for_other_units(
            String unit, long value, boolean exceeded) {
        var stake = new Stake(unit, value);

        assertThat(new ApprovalLimits(Map.of("eur", 5000L)).areExceededBy(stake))
                .isEqualTo(exceeded);
        assertThat(ApprovalLimits.NONE.areExceededBy(stake)).isFalse();
    }

    @Test
    void a_limit_can_come_from_the_environment() {
        assertThat(bind("SAGA_OPS_APPROVALLIMITS_EUR", "0.07").byUnit()).isEqualTo(Map.of("EUR", 7L));
        assertThat(bind("SAGA_OPS_APPROVAL_LIMITS_EUR", "0.07").byUnit()).isEqualTo(Map.of("EUR", 7L));
        assertThatThrownBy(() -> bind("SAGA_OPS_APPROVALLIMITS_EUR", "-1.00"))
                .rootCause()
                .hasMessageContaining("saga.ops.approval-limits");
    }

    @ParameterizedTest
    @CsvSource({
        "EUR, 0, 0.00 EUR",
        "EUR, 97.00, 97.00 EUR",
        "EUR, ' 97.5 ', 97.50 EUR",
        "JPY, 97, 97 JPY",
        "JPY, 97.0, 97 JPY",
        "KWD, 1.250, 1.250 KWD"
    })
    void a_limit_is_in_major_units(String unit, String value, String read) {
        for (String prefix : List.of("SAGA_OPS_APPROVALLIMITS_", "SAGA_OPS_APPROVAL_LIMITS_")) {
            assertThat(ConfiguredLimits.describe(bind(prefix + unit, value))).isEqualTo(read);
        }
    }

    @ParameterizedTest
    @CsvSource({"1000.00, 100000", "20000000.00, 2000000000"})
    void a_limit_can_be_a_number_in_yaml(String value, long minorUnits) throws IOException {
        var environment = new StandardEnvironment();
        var yaml = new ByteArrayResource(("saga.ops.approval-limits.EUR: " + value).getBytes(StandardCharsets.UTF_8));
        new YamlPropertySourceLoader().load("file", yaml).forEach(environment.getPropertySources()::addFirst);

        assertThat(Binder.get(environment)
                        .bindOrCreate("saga.ops", OpsProperties.class)
                        .approvalLimits())
                .isEqualTo(Map.of("EUR", minorUnits));
    }

    @ParameterizedTest
    @ValueSource(strings = {"97", "1e3", "1.000", "1,000.00", "97,00", "0.001", "97 EUR", "99999999999999999999"})
    void a_limit_that_could_be_misread_is_refused(String value) {
        assertThatThrownBy(() -> bind("SAGA_OPS_APPROVALLIMITS_EUR", value))
                .rootCause()
                .hasMessageContaining("saga.ops.approval-limits", value, "EUR=1000.00");
    }

    @Test
    void the_refusal_of_a_whole_number_offers_both_readings() {
        assertThatThrownBy(() -> bind("SAGA_OPS_APPROVALLIMITS_EUR", "97"))
                .rootCause()
                .hasMessageContaining("97.00", "0.97");
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void the_start_logs_the_limits_as_read_and_warns_of_missing_controls(CapturedOutput log) {
        OpsAutoConfiguration.logControls(
                new OpsProperties("ops:money", Map.of(), "ops:money"),
                bind("SAGA_OPS_APPROVALLIMITS_EUR", "0.97"),
                true);
        assertThat(log).contains("0.97 EUR").doesNotContain("Set saga.ops");

        OpsAutoConfiguration.logControls(new OpsProperties("ops", Map.of(), "ops"), ApprovalLimits.NONE, true);
        assertThat(log).contains("Set saga.ops.money-scope", "Set saga.ops.approval-limits");
    }

    private static ApprovalLimits bind(String variable, String value) {
        var environment = new StandardEnvironment();
        environment
                .getPropertySources()
                .addFirst(new SystemEnvironmentPropertySource("systemEnvironment", Map.of(variable, value)));
        OpsProperties properties = Binder.get(environment).bindOrCreate("saga.ops", OpsProperties.class);
        return new OpsAutoConfiguration().sagaApprovalLimits(properties, environment);
    }
}
