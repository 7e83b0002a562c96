package dev.paysaga.saga.idempotency;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;

final class KeyScopesMessageTest {
    private static final KeyOwner NOBODY = request -> null;

    @Test
    void an_application_without_a_key_owner_is_told_to_declare_one() {
        assertThatThrownBy(() -> new KeyScopes(NOBODY, null, request -> false).of(new MockHttpServletRequest()))
                .hasMessageContaining("it needs a KeyOwner bean");
    }

    @Test
    void a_declared_key_owner_that_finds_no_caller_is_named_as_the_cause() {
        assertThatThrownBy(() -> new KeyScopes(NOBODY, NOBODY, request -> false).of(new MockHttpServletRequest()))
                .hasMessageContaining("KeyOwner bean found none");
    }
}
