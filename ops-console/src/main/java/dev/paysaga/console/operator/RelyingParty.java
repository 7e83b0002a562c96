package dev.paysaga.console.operator;

import com.webauthn4j.verifier.exception.BadBackupEligibleFlagException;
import dev.paysaga.console.operator.domain.PublicUrl;
import dev.paysaga.console.shared.ConsoleProperties;
import dev.paysaga.saga.web.Problem;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.dao.DataAccessException;
import org.springframework.http.HttpStatus;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.security.web.webauthn.api.AuthenticatorSelectionCriteria;
import org.springframework.security.web.webauthn.api.Bytes;
import org.springframework.security.web.webauthn.api.CredentialRecord;
import org.springframework.security.web.webauthn.api.ImmutablePublicKeyCredentialUserEntity;
import org.springframework.security.web.webauthn.api.PublicKeyCredentialCreationOptions;
import org.springframework.security.web.webauthn.api.PublicKeyCredentialParameters;
import org.springframework.security.web.webauthn.api.PublicKeyCredentialRequestOptions;
import org.springframework.security.web.webauthn.api.PublicKeyCredentialRpEntity;
import org.springframework.security.web.webauthn.api.UserVerificationRequirement;
import org.springframework.security.web.webauthn.management.ImmutableRelyingPartyRegistrationRequest;
import org.springframework.security.web.webauthn.management.JdbcPublicKeyCredentialUserEntityRepository;
import org.springframework.security.web.webauthn.management.JdbcUserCredentialRepository;
import org.springframework.security.web.webauthn.management.RelyingPartyAuthenticationRequest;
import org.springframework.security.web.webauthn.management.RelyingPartyPublicKey;
import org.springframework.security.web.webauthn.management.UserCredentialRepository;
import org.springframework.security.web.webauthn.management.WebAuthnRelyingPartyOperations;
import org.springframework.security.web.webauthn.management.Webauthn4JRelyingPartyOperations;
import org.springframework.stereotype.Component;

/**
 * Verifies and stores passkeys with Spring Security, always with user verification. Its filters are not used: they need a session before
 * the sign-in, and cannot register a passkey in the transaction that uses up a link.
 */
@Component
@EnableConfigurationProperties(PasskeyProperties.class)
final class RelyingParty {

    private final @Nullable PublicUrl url;
    private final JdbcOperations jdbc;
    private final UserCredentialRepository passkeys;
    private final Challenges challenges;

    RelyingParty(PasskeyProperties properties, ConsoleProperties console, JdbcOperations jdbc, Challenges challenges) {
        String configured = properties.publicUrl();
        this.url = configured == null || configured.isBlank() ? null : PublicUrl.parse(configured);
        if (url != null && console.signingKey() == null) {
            throw new IllegalArgumentException("paysaga.console.public-url turns on passkeys, which need"
                    + " paysaga.reconciliation.signing-key in place of paysaga.reconciliation.token-file.");
        }
        this.jdbc = jdbc;
        this.passkeys = new JdbcUserCredentialRepository(jdbc);
        this.challenges = challenges;
    }

    /** A passkey's response is not valid. The transaction must roll back. */
    static final class Refused extends RuntimeException {

        Refused(String why, @Nullable Throwable cause) {
            super(why, cause);
        }

        /** Whether the passkey can now be synchronized, and could not at first, or the reverse. Another attempt cannot succeed. */
        boolean isChangedPasskey() {
            return getCause() instanceof BadBackupEligibleFlagException;
        }
    }

    /** Empty while passkeys are off. */
    Optional<PublicUrl> url() {
        return Optional.ofNullable(url);
    }

    PublicUrl requireUrl() {
        return url().orElseThrow(() -> Problem.of(
                HttpStatus.CONFLICT,
                "passkeys-off",
                "Passkeys are off. Set paysaga.console.public-url to turn them on."));
    }

    /** Oldest first. */
    List<CredentialRecord> passkeys(NamedOperator operator) {
        return passkeys.findByUserId(Bytes.fromBase64(operator.handle())).stream()
                .sorted(Comparator.comparing(CredentialRecord::getCreated))
                .toList();
    }

    /**
     * Verifies and stores a new passkey.
     *
     * @return its id
     */
    String register(NamedOperator operator, PasskeyForm form) {
        return verify(form, webAuthn -> {
            var options = PublicKeyCredentialCreationOptions.builder()
                    .rp(entity())
                    .user(ImmutablePublicKeyCredentialUserEntity.builder()
                            .id(Bytes.fromBase64(operator.handle()))
                            .name(operator.name())
                            .displayName(operator.name())
                            .build())
                    .challenge(form.challenge())
                    .pubKeyCredParams(PublicKeyCredentialParameters.ES256, PublicKeyCredentialParameters.RS256)
                    .authenticatorSelection(AuthenticatorSelectionCriteria.builder()
                            .userVerification(UserVerificationRequirement.REQUIRED)
                            .build())
                    .build();
            var passkey = new RelyingPartyPublicKey(form.attestation(), form.label());
            return webAuthn.registerCredential(new ImmutableRelyingPartyRegistrationRequest(options, passkey))
                    .getCredentialId()
                    .toBase64UrlString();
        });
    }

    /**
     * Verifies a signature.
     *
     * @return the passkey's id
     */
    String authenticate(PasskeyForm form) {
        return verify(form, webAuthn -> {
            var options = PublicKeyCredentialRequestOptions.builder()
                    .rpId(requireUrl().host())
                    .challenge(form.challenge())
                    .userVerification(UserVerificationRequirement.REQUIRED)
                    .build();
            webAuthn.authenticate(new RelyingPartyAuthenticationRequest(options, form.assertion()));
            return form.id();
        });
    }

    private String verify(PasskeyForm form, Function<WebAuthnRelyingPartyOperations, String> ceremony) {
        var webAuthn = new Webauthn4JRelyingPartyOperations(
                new JdbcPublicKeyCredentialUserEntityRepository(jdbc),
                passkeys,
                entity(),
                Set.of(requireUrl().origin()));
        String id;
        try {
            id = ceremony.apply(webAuthn);
        } catch (DataAccessException e) {
            throw e;
        } catch (RuntimeException e) {
            // The libraries have no common exception for a malformed response.
            throw new Refused(e.getClass().getSimpleName(), e);
        }
        if (!challenges.use(form.challenge())) {
            throw new Refused("its challenge is unknown, used or expired", null);
        }
        return id;
    }

    private PublicKeyCredentialRpEntity entity() {
        return PublicKeyCredentialRpEntity.builder()
                .id(requireUrl().host())
                .name("Paysaga")
                .build();
    }
}
