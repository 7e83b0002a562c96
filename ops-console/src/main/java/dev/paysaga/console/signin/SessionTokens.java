package dev.paysaga.console.signin;

import org.jspecify.annotations.Nullable;

/**
 * The tokens of a signed-in operator.
 *
 * @param accessToken after a sign-in with a passkey, the passkey's id, for which each request gets a token
 * @param refreshToken null for a pasted token, and if the issuer sent none
 * @param registration the id of the client registration; null for a pasted token
 */
record SessionTokens(
        String accessToken,
        @Nullable String refreshToken,
        @Nullable String registration) {

    /** Stored as the registration of a session that began with a passkey. */
    private static final String PASSKEY = "~passkey";

    static SessionTokens ofPasskey(String id) {
        return new SessionTokens(id, null, PASSKEY);
    }

    /** Null after any other sign-in. */
    @Nullable
    String passkey() {
        return PASSKEY.equals(registration) ? accessToken : null;
    }

    static SessionTokens pasted(String accessToken) {
        return new SessionTokens(accessToken, null, null);
    }

    /** Without the tokens, which must not be logged. */
    @Override
    public String toString() {
        return "SessionTokens[" + registration + "]";
    }
}
