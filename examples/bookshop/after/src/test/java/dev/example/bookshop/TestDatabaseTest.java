package dev.example.bookshop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.SagaSwitch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.jdbc.test.autoconfigure.AutoConfigureTestDatabase;
import org.springframework.boot.test.context.SpringBootTest;

@Tag("starter")
@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.NONE,
        properties = "spring.kafka.listener.auto-startup=false")
@AutoConfigureTestDatabase
final class TestDatabaseTest {
    @Test
    void the_library_is_off_when_a_test_replaces_postgresql(@Autowired SagaSwitch state) {
        assertThat(state).isEqualTo(SagaSwitch.EMBEDDED_DATABASE);
    }
}
