package dev.paysaga.saga.idempotency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.oauth2.core.DefaultOAuth2AuthenticatedPrincipal;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationToken;

final class PrincipalKeyOwnerTest {
    @AfterEach
    void signOut() {
        SecurityContextHolder.clearContext();
    }

    @Test
    void any_authentication_names_the_owner() {
        assertThat(owner(new TestingAuthenticationToken("user", "", "any"))).isEqualTo("subject/user");
        assertThat(owner(token("sub"))).isEqualTo("subject/client");
        assertThat(owner(null)).isNull();
    }

    @Test
    void a_retry_needs_the_authorities_and_the_issuer_of_the_first_request() {
        var introspected =
                new DefaultOAuth2AuthenticatedPrincipal("client", Map.of("iss", "https://b.example"), List.of());

        assertThat(grants(new TestingAuthenticationToken("user", "", "ROLE_CLERK")))
                .containsExactly("ROLE_CLERK");
        assertThat(grants(token("iss"))).containsExactly("issuer client");
        assertThat(grants(new TestingAuthenticationToken(introspected, "", "read")))
                .containsExactly("read", "issuer https://b.example");
        assertThat(grants(token("sub"))).isEmpty();
        assertThat(grants(null)).isEmpty();
    }

    @Test
    void a_name_that_is_missing_or_changes_with_each_request_is_refused() {
        assertThatThrownBy(() -> owner(token("other"))).hasMessageContaining("KeyOwner");
        assertThatThrownBy(() -> owner(new TestingAuthenticationToken(new Object(), "", "any")))
                .hasMessageContaining("KeyOwner");
    }

    private static Authentication token(String claim) {
        return new JwtAuthenticationToken(
                Jwt.withTokenValue("token")
                        .header("alg", "RS256")
                        .claim(claim, "client")
                        .build(),
                List.of());
    }

    private static List<String> grants(Authentication user) {
        SecurityContextHolder.getContext().setAuthentication(user);
        return PrincipalKeyOwner.grants();
    }

    private static String owner(Authentication user) {
        SecurityContextHolder.getContext().setAuthentication(user);
        return new PrincipalKeyOwner().of(new MockHttpServletRequest());
    }
}
