package dev.paysaga.saga.idempotency;

import dev.paysaga.saga.StorableText;
import jakarta.servlet.http.HttpServletRequest;
import java.security.Principal;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.security.authentication.AuthenticationTrustResolverImpl;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** Keys belong to the authenticated user. */
final class PrincipalKeyOwner implements KeyOwner {
    private static final boolean SPRING_SECURITY = ClassUtils.isPresent(
            "org.springframework.security.core.Authentication", PrincipalKeyOwner.class.getClassLoader());

    @Override
    public @Nullable String of(HttpServletRequest request) {
        Principal authenticated = SPRING_SECURITY ? SpringSecurity.user() : null;
        Principal user = authenticated != null ? authenticated : request.getUserPrincipal();
        if (user == null) {
            return null;
        }
        // The default name of a custom principal is its toString(), which may differ with each retry.
        Assert.state(
                StringUtils.hasText(user.getName())
                        && !(authenticated != null && SpringSecurity.isNamedByIdentity(authenticated)),
                "The authenticated user has no stable name for its Idempotency-Key: declare a KeyOwner bean");
        return "subject/" + StorableText.key(user.getName());
    }

    /**
     * The user's authorities, because a replay cannot pass method security. Also the issuer of the user's token, because a subject is
     * unique only there (RFC 7519, 4.1.2).
     */
    static List<String> grants() {
        return SPRING_SECURITY ? SpringSecurity.grants() : List.of();
    }

    /** Loaded only if Spring Security is present. */
    private static final class SpringSecurity {
        static @Nullable Principal user() {
            Authentication user = SecurityContextHolder.getContext().getAuthentication();
            return new AuthenticationTrustResolverImpl().isAuthenticated(user) ? user : null;
        }

        static List<String> grants() {
            return user() instanceof Authentication user
                    ? Stream.concat(user.getAuthorities().stream().map(GrantedAuthority::getAuthority), issuer(user))
                            .filter(Objects::nonNull)
                            .map(StorableText::of)
                            .toList()
                    : List.of();
        }

        /** By the properties of a JWT, an introspected token and an OpenID Connect user, whose classes may be absent. */
        private static Stream<String> issuer(Authentication user) {
            var properties = PropertyAccessorFactory.forBeanPropertyAccess(user);
            return Stream.of("principal.claims[iss]", "principal.attributes[iss]", "tokenAttributes[iss]")
                    .filter(properties::isReadableProperty)
                    .flatMap(path -> Stream.ofNullable(properties.getPropertyValue(path)))
                    .limit(1)
                    .map(issuer -> "issuer " + issuer);
        }

        static boolean isNamedByIdentity(Principal user) {
            Object principal = ((Authentication) user).getPrincipal();
            return principal != null
                    && user.getName().startsWith(principal.getClass().getName() + "@");
        }
    }
}
