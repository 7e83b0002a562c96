package dev.paysaga.saga;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.Driver;
import org.springframework.boot.SpringApplication;

final class MinimumVersionsTest {
    @ParameterizedTest
    @ValueSource(strings = {"42.7.7", "42.6.10", "9.4.1212.jre7"})
    void an_older_version_is_refused_by_name(String found) {
        assertThatThrownBy(() -> MinimumVersions.require("the driver", "42.7.8", found))
                .hasMessage("Paysaga needs the driver 42.7.8 or newer, and this application has " + found);
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = {"42.7.8", "42.7.10", "42.10.0", "43.0.0-SNAPSHOT"})
    void other_versions_pass(String found) {
        assertThatNoException().isThrownBy(() -> MinimumVersions.require("the driver", "42.7.8", found));
    }

    @Test
    void both_checks_have_something_to_read() {
        assertThat(Driver.class.getPackage().getImplementationVersion()).startsWith("42.");
        assertThat(new SpringApplication().getInitializers()).hasAtLeastOneElementOfType(MinimumVersions.class);
    }
}
