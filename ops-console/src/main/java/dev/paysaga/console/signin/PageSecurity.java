package dev.paysaga.console.signin;

import dev.paysaga.console.client.Operator;
import dev.paysaga.console.page.ErrorPages;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.security.oauth2.client.autoconfigure.ConditionalOnOAuth2ClientRegistrationProperties;
import org.springframework.boot.security.oauth2.client.autoconfigure.OAuth2ClientProperties;
import org.springframework.boot.security.oauth2.client.autoconfigure.OAuth2ClientPropertiesMapper;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configurers.AbstractHttpConfigurer;
import org.springframework.security.config.annotation.web.configurers.HeadersConfigurer.FrameOptionsConfig;
import org.springframework.security.oauth2.client.registration.ClientRegistrationRepository;
import org.springframework.security.oauth2.client.registration.InMemoryClientRegistrationRepository;
import org.springframework.security.oauth2.client.registration.SupplierClientRegistrationRepository;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.authentication.AnonymousAuthenticationFilter;
import org.springframework.security.web.context.NullSecurityContextRepository;
import org.springframework.security.web.csrf.CookieCsrfTokenRepository;
import org.springframework.security.web.header.writers.ReferrerPolicyHeaderWriter.ReferrerPolicy;
import org.springframework.session.web.http.CookieSerializer;
import tools.jackson.databind.json.JsonMapper;

/**
 * Lets operators see the pages. The API under {@code /v1} stays behind the starter's check of bearer tokens.
 *
 * <p>A session holds the person's access token. So a page can do what that person may do, and no more.
 */
@Configuration(proxyBeanMethods = false)
class PageSecurity {

    private static final String[] PUBLIC = {
        "/sign-in/**",
        "/invitation/**",
        IssuerSignIn.BEGIN + "/*",
        "/login/oauth2/code/*",
        "/assets/**",
        "/webjars/**",
        "/favicon.ico"
    };

    private static final String[] PAGES = {
        "/",
        "/sign-out",
        "/passkeys",
        "/work-orders/**",
        "/parked-events/**",
        "/differences/**",
        "/actions/**",
        "/orders/**",
        "/find",
        "/payer-erasure",
        "/feed/**",
        "/ledger/**",
        "/finance/**",
        "/webhooks/**",
        "/api-keys/**",
        "/providers",
        "/setup/**",
        "/stock/**",
        "/samples",
        "/system/**"
    };

    /** Scripts, styles and data come from this server alone. Nothing is run or styled inline. */
    private static final String CONTENT_POLICY = String.join(
            "; ",
            List.of(
                    "default-src 'none'",
                    "script-src 'self'",
                    "style-src 'self'",
                    "img-src 'self' data:",
                    "connect-src 'self'",
                    "form-action 'self'",
                    "base-uri 'none'",
                    "frame-ancestors 'none'"));

    @Bean
    SecurityFilterChain pageChain(
            HttpSecurity http,
            ErrorPages errors,
            OperatorSessions sessions,
            SignInPage signInPage,
            ObjectProvider<ClientRegistrationRepository> issuers,
            JsonMapper json) {
        // In a cookie: a token in the session would make a session for each visitor of the sign-in page.
        var csrf = new CookieCsrfTokenRepository();
        csrf.setCookieCustomizer(cookie -> cookie.sameSite("Strict"));
        issuers.ifAvailable(known -> http.oauth2Login(new IssuerSignIn(known, sessions, signInPage, json)));
        var entryPoint = new SignInEntryPoint(errors);
        return http.securityMatchers(
                        requests -> requests.requestMatchers(PUBLIC).requestMatchers(PAGES))
                .authorizeHttpRequests(requests -> requests.requestMatchers(PUBLIC)
                        .permitAll()
                        .anyRequest()
                        .hasAnyAuthority(Operator.ACT, Operator.READ))
                .addFilterBefore(new SessionTokenFilter(sessions), AnonymousAuthenticationFilter.class)
                // Only OperatorSessions writes to sessions: visitors who are not signed in must not make any.
                .securityContext(context -> context.securityContextRepository(new NullSecurityContextRepository()))
                .requestCache(AbstractHttpConfigurer::disable)
                .exceptionHandling(
                        refused -> refused.authenticationEntryPoint(entryPoint).accessDeniedHandler(entryPoint))
                .csrf(protection -> protection.csrfTokenRepository(csrf))
                .logout(signOut -> signOut.logoutUrl("/sign-out").logoutSuccessUrl("/sign-in?signed-out"))
                .headers(headers -> headers.contentSecurityPolicy(policy -> policy.policyDirectives(CONTENT_POLICY))
                        .referrerPolicy(policy -> policy.policy(ReferrerPolicy.NO_REFERRER))
                        .frameOptions(FrameOptionsConfig::deny))
                .build();
    }

    /** Asks the issuer for its addresses at the first sign-in, so that the console also starts while the issuer is down. */
    @Bean
    @ConditionalOnOAuth2ClientRegistrationProperties
    ClientRegistrationRepository issuers(OAuth2ClientProperties properties) {
        return new SupplierClientRegistrationRepository(() -> new InMemoryClientRegistrationRepository(
                new OAuth2ClientPropertiesMapper(properties).asClientRegistrations()));
    }

    @Bean
    CookieSerializer sessionCookie() {
        return new SessionCookie();
    }
}
