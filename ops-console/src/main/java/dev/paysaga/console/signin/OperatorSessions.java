package dev.paysaga.console.signin;

import dev.paysaga.console.client.Operator;
import dev.paysaga.saga.ops.OpsProperties;
import dev.paysaga.saga.web.Problem;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import javax.crypto.SecretKey;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtDecoderInitializationException;
import org.springframework.security.oauth2.jwt.JwtException;
import org.springframework.security.oauth2.server.resource.authentication.JwtGrantedAuthoritiesConverter;
import org.springframework.stereotype.Component;

/**
 * Starts sessions, and verifies and refreshes their tokens. Methods throw {@link BadJwtException} for a token that is invalid, and
 * another {@link JwtException} while the issuer or its keys are unavailable.
 */
@Component
public final class OperatorSessions {

    /** The token must stay valid while a page calls the services with it. */
    private static final Duration REFRESH_MARGIN = Duration.ofSeconds(30);

    private static final Logger log = LoggerFactory.getLogger(OperatorSessions.class);

    private final JwtDecoder decoder;
    private final SessionTokenStore store;
    private final TokenRefresher issuer;
    private final PasskeyTokens passkeys;
    private final OpsProperties ops;
    private final JwtGrantedAuthoritiesConverter scopes = new JwtGrantedAuthoritiesConverter();

    OperatorSessions(
            JwtDecoder decoder,
            SessionTokenStore store,
            TokenRefresher issuer,
            PasskeyTokens passkeys,
            OpsProperties ops) {
        this.decoder = decoder;
        this.store = store;
        this.issuer = issuer;
        this.passkeys = passkeys;
        this.ops = ops;
    }

    /** Starts a session that ends when this verified passkey is deleted. */
    public void signInWithPasskey(HttpServletRequest request, HttpServletResponse response, String passkeyId) {
        try {
            passkeys.token(passkeyId).ifPresent(this::decode);
        } catch (JwtException e) {
            log.warn("The console's own token is not accepted: {}", e.getMessage());
            throw Problem.of(
                    HttpStatus.SERVICE_UNAVAILABLE,
                    "unavailable",
                    "Your passkey is valid, but tokens signed with paysaga.reconciliation.signing-key are not accepted. See the console's log.");
        }
        signIn(request, response, SessionTokens.ofPasskey(passkeyId));
    }

    /**
     * The operator with a current token, for work that outlasts its request. Only an issuer knows the rights of those who sign in there.
     *
     * @return null if the operator has lost the passkey or a right since
     */
    public @Nullable Operator unlessDemoted(Operator before) {
        return before.passkey() instanceof String passkey
                ? passkeys.token(passkey)
                        .map(this::decode)
                        .map(jwt -> Operator.of(jwt, scopes.convert(jwt), ops, passkey))
                        .filter(now -> now.mayAct() && (now.mayApprove() || !before.mayApprove()))
                        .orElse(null)
                : before;
    }

    /** Always starts a new session, against session fixation. */
    void signIn(HttpServletRequest request, HttpServletResponse response, SessionTokens tokens) {
        HttpSession old = request.getSession(false);
        if (old != null) {
            old.invalidate();
        }
        store.save(request.getSession().getId(), SessionKeyCookie.create(request, response), tokens);
    }

    Authentication authenticate(String token) {
        return authentication(decode(token), null);
    }

    /** The operator of a session; empty if the request does not have the session's key. */
    Optional<Authentication> resume(HttpSession session, HttpServletRequest request) {
        String id = session.getId();
        return SessionKeyCookie.read(request)
                .flatMap(key ->
                        store.find(id, key).map(tokens -> authentication(current(id, key, tokens), tokens.passkey())));
    }

    private Jwt current(String session, SecretKey key, SessionTokens tokens) {
        if (tokens.passkey() instanceof String passkey) {
            return decode(passkeys.token(passkey).orElseThrow(() -> new BadJwtException("its passkey was deleted")));
        }
        if (tokens.refreshToken() == null) {
            return decode(tokens.accessToken());
        }
        Jwt valid;
        try {
            valid = decode(tokens.accessToken());
        } catch (BadJwtException expired) {
            return refresh(session, key, tokens);
        }
        Instant expiry = valid.getExpiresAt();
        if (expiry == null || expiry.isAfter(Instant.now().plus(REFRESH_MARGIN))) {
            return valid;
        }
        try {
            return refresh(session, key, tokens);
        } catch (BadJwtException revoked) {
            throw revoked;
        } catch (JwtException e) {
            log.warn(
                    "Could not refresh the token of {}; the next request retries: {}",
                    valid.getSubject(),
                    e.getMessage());
            return valid;
        }
    }

    private Jwt refresh(String session, SecretKey key, SessionTokens tokens) {
        return decode(store.refresh(session, key, tokens, issuer::refresh)
                .orElseThrow(() -> new BadJwtException("the session has ended"))
                .accessToken());
    }

    private Jwt decode(String token) {
        try {
            return decoder.decode(token);
        } catch (JwtDecoderInitializationException e) {
            throw new JwtException("could not read the issuer's metadata", e);
        }
    }

    private Authentication authentication(Jwt jwt, @Nullable String passkey) {
        // The pages show all merchants, partly from the console's own database.
        Collection<GrantedAuthority> authorities = jwt.hasClaim("merchant_id") ? List.of() : scopes.convert(jwt);
        return UsernamePasswordAuthenticationToken.authenticated(
                Operator.of(jwt, authorities, ops, passkey), null, authorities);
    }
}
