package dev.paysaga.testtools;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class StaleFileTest {

    @Test
    void a_stale_file_is_named_with_the_command_that_refreshes_it() {
        assertThatThrownBy(() -> GeneratedDocument.verify("target/missing.md", "text"))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("target/missing.md is stale")
                .hasMessageContaining("mvn package -Pdocs -pl system-tests -am");
    }
}
