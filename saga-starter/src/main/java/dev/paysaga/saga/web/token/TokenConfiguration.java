package dev.paysaga.saga.web.token;

import dev.paysaga.saga.web.Addresses;
import dev.paysaga.saga.web.Caller;
import dev.paysaga.saga.web.ProblemWriter;
import jakarta.servlet.DispatcherType;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.stream.Stream;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.security.autoconfigure.actuate.web.servlet.EndpointRequest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpMethod;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.AbstractHttpConfigurer;
import org.springframework.security.config.http.SessionCreationPolicy;
import org.springframework.security.config.observation.SecurityObservationSettings;
import org.springframework.security.oauth2.core.OAuth2Error;
import org.springframework.security.oauth2.core.OAuth2TokenValidator;
import org.springframework.security.oauth2.core.OAuth2TokenValidatorResult;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtTypeValidator;
import org.springframework.security.oauth2.server.resource.OAuth2ProtectedResourceMetadata;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.firewall.HttpFirewall;
import org.springframework.security.web.firewall.StrictHttpFirewall;
import org.springframework.security.web.header.writers.ReferrerPolicyHeaderWriter.ReferrerPolicy;
import org.springframework.security.web.util.matcher.RequestMatcher;
import org.springframework.util.StringUtils;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;

/**
 * Spring Security's filters for bearer tokens. Their scopes become authorities, which controller methods require with
 * {@code @PreAuthorize("hasAuthority('SCOPE_orders:write')")}. There are no sessions.
 *
 * <p>On a management port of their own, which must not be reachable from outside the cluster, the management endpoints can be read
 * without a token, and changed only by operators. On the port of the API they are refused.
 */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(TokenProperties.class)
@Import(ApiKeyConfiguration.class)
final class TokenConfiguration {

    /**
     * How far this service's clock can be behind the issuer's before new tokens of the longest lifetime are refused. Spring
     * Security itself allows one minute for {@code exp} and {@code nbf}.
     */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(10);

    /** Ordered first, so that an application's chain for any request can be the last one, as Spring Security demands. */
    @Bean
    @Order(Ordered.HIGHEST_PRECEDENCE)
    @ConditionalOnMissingBean(name = "tokenSecurity")
    SecurityFilterChain tokenSecurity(
            HttpSecurity http,
            TokenProperties properties,
            ProblemWriter problems,
            ObjectProvider<JwtDecoder> decoder,
            ObjectProvider<SecurityFilterChain> chains,
            Environment environment) {
        if (decoder.getIfAvailable() == null) {
            throw new IllegalStateException("Bearer tokens cannot be checked: set spring.security.oauth2.resourceserver"
                    + ".jwt.public-key-location, .jwk-set-uri or .issuer-uri.");
        }
        requireAudience(environment);
        var refusals = new BearerTokenProblems(problems);
        boolean endpointsApart = ManagementPortType.get(environment) == ManagementPortType.DIFFERENT;
        return http.securityMatcher(new UnclaimedRequests(chains))
                .authorizeHttpRequests(requests -> {
                    // Dispatched by the container, after the request itself was allowed or refused.
                    requests.dispatcherTypeMatchers(DispatcherType.ERROR, DispatcherType.ASYNC)
                            .permitAll();
                    if (endpointsApart) {
                        requests.requestMatchers(
                                        EndpointRequest.toAnyEndpoint().withHttpMethod(HttpMethod.GET),
                                        EndpointRequest.toAnyEndpoint().withHttpMethod(HttpMethod.HEAD))
                                .permitAll()
                                .requestMatchers(EndpointRequest.toAnyEndpoint())
                                .hasAuthority("SCOPE_ops");
                    } else {
                        requests.requestMatchers(EndpointRequest.toAnyEndpoint())
                                .denyAll();
                    }
                    properties.openPaths().forEach(path -> {
                        requests.requestMatchers(path).permitAll();
                        requests.requestMatchers(isAt(path)).permitAll();
                    });
                    requests.anyRequest().authenticated();
                })
                .oauth2ResourceServer(tokens -> tokens.jwt(jwt -> {})
                        .protectedResourceMetadata(metadata ->
                                metadata.protectedResourceMetadataCustomizer(known -> describe(known, environment)))
                        .authenticationEntryPoint(refusals)
                        .accessDeniedHandler(refusals)
                        .withObjectPostProcessor(refusals))
                .exceptionHandling(
                        refused -> refused.authenticationEntryPoint(refusals).accessDeniedHandler(refusals))
                .sessionManagement(sessions -> sessions.sessionCreationPolicy(SessionCreationPolicy.STATELESS))
                // Without cookies there is no cross-site request forgery.
                .csrf(AbstractHttpConfigurer::disable)
                .logout(AbstractHttpConfigurer::disable)
                .requestCache(AbstractHttpConfigurer::disable)
                .headers(headers -> headers.contentSecurityPolicy(
                                policy -> policy.policyDirectives("default-src 'none'; frame-ancestors 'none'"))
                        .referrerPolicy(policy -> policy.policy(ReferrerPolicy.NO_REFERRER)))
                .build();
    }

    /** RFC 9068, section 4. */
    private static void requireAudience(Environment environment) {
        String jwt = "spring.security.oauth2.resourceserver.jwt.";
        boolean hasIssuer = Stream.of("issuer-uri", "jwk-set-uri")
                .anyMatch(name -> StringUtils.hasText(environment.getProperty(jwt + name)));
        String[] audiences =
                Binder.get(environment).bind(jwt + "audiences", String[].class).orElseGet(() -> new String[0]);
        if (hasIssuer && Stream.of(audiences).noneMatch(StringUtils::hasText)) {
            throw new IllegalStateException(
                    "Set " + jwt
                            + "audiences to the claim aud of this API's tokens. Without it, the issuer's tokens for other APIs would be accepted.");
        }
    }

    /** Matches the path within the service: Spring Security's own patterns would have to name the servlet path. */
    private static RequestMatcher isAt(String path) {
        PathPattern pattern = PathPatternParser.defaultInstance.parse(path);
        return request -> pattern.matches(Addresses.pathWithin(request));
    }

    /** RFC 9728: tells clients where to get a token. */
    private static void describe(OAuth2ProtectedResourceMetadata.Builder metadata, Environment environment) {
        String issuer = environment.getProperty("spring.security.oauth2.resourceserver.jwt.issuer-uri");
        if (issuer != null) {
            metadata.authorizationServer(issuer);
        }
        metadata.tlsClientCertificateBoundAccessTokens(environment.containsProperty("server.ssl.client-auth"));
    }

    /**
     * Access tokens are of type {@code at+jwt} (RFC 9068, 2.1) with some issuers, and {@code JWT} or nothing with others.
     * Without this bean, Spring Security refuses the former.
     */
    @Bean
    @ConditionalOnMissingBean
    JwtTypeValidator tokenType() {
        var type = new JwtTypeValidator("JWT", "at+jwt", "application/at+jwt");
        type.setAllowEmpty(true);
        return type;
    }

    /**
     * Refuses tokens without a subject, with a merchant id that could be read as another name, and with a lifetime that is too
     * long or unlimited: a token that leaked must expire soon.
     */
    @Bean
    OAuth2TokenValidator<Jwt> callerClaims(TokenProperties properties) {
        return token -> {
            String subject = token.getSubject();
            if (subject == null || subject.isBlank()) {
                return refused("sub is missing");
            }
            Object merchant = token.getClaims().get("merchant_id");
            if (merchant != null && !(merchant instanceof String id && Caller.isMerchantId(id))) {
                return refused("merchant_id is not valid");
            }
            Instant expiry = token.getExpiresAt();
            if (expiry == null) {
                return refused("exp is missing");
            }
            Instant latest = Instant.now().plus(properties.longestToken()).plus(CLOCK_SKEW);
            return expiry.isAfter(latest)
                    ? refused("exp is later than this service allows")
                    : OAuth2TokenValidatorResult.success();
        };
    }

    private static OAuth2TokenValidatorResult refused(String why) {
        return OAuth2TokenValidatorResult.failure(new OAuth2Error("invalid_token", why, null));
    }

    /** Caches the tokens of any decoder: public key, JWK set, issuer, or the service's own. API keys bypass that cache. */
    @Bean
    static BeanPostProcessor cachedTokens(
            ObjectProvider<TokenProperties> properties, ObjectProvider<ApiKeyVerifier> verifier) {
        return new BeanPostProcessor() {
            @Override
            public Object postProcessAfterInitialization(Object bean, String name) {
                if (!(bean instanceof JwtDecoder decoder)) {
                    return bean;
                }
                Duration atMost = properties.getObject().rememberTokens();
                JwtDecoder tokens =
                        atMost.isPositive() ? new CachingJwtDecoder(decoder, atMost, InstantSource.system()) : decoder;
                ApiKeyVerifier keys = verifier.getObject();
                return (JwtDecoder) text ->
                        text.startsWith(ApiKeyFormat.PREFIX) ? keys.verify(text).token() : tokens.decode(text);
            }
        };
    }

    /**
     * Does not measure each of Spring Security's filters, which costs processor time with each request. The request as a whole is
     * measured.
     */
    @Bean
    @ConditionalOnMissingBean
    SecurityObservationSettings securityObservations() {
        return SecurityObservationSettings.noObservations();
    }

    /** Also refuses U+0000 in parameters, which PostgreSQL cannot store. */
    @Bean
    @ConditionalOnMissingBean
    HttpFirewall firewall() {
        var firewall = new StrictHttpFirewall();
        firewall.setAllowedParameterValues(value -> value.indexOf(0) < 0);
        return firewall;
    }
}
