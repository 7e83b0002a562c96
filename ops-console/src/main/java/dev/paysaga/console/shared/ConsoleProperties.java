package dev.paysaga.console.shared;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of reconciliation.
 *
 * @param every time from the start of one reconciliation to the start of the next
 * @param poll how often the console checks whether a reconciliation is due or requested. The pause grows up to fivefold until one is
 * @param share largest share of the time that scheduled reconciliations spend on balances and older orders, greater than 0 and at most 1
 * @param settling how long a difference must exist, and be found again, before a work order is opened for it
 * @param keepEvents how long recorded events and closed differences are kept; at least 3d
 * @param services base addresses by service name, each ending with a slash
 * @param tokenFile file with a bearer token of scope {@code ops:read}, read for each request; null to sign tokens
 * @param signingKey RSA private key (PEM, PKCS 8) to sign short-lived tokens with; null if there is a token file
 */
@ConfigurationProperties("paysaga.reconciliation")
public record ConsoleProperties(
        @DefaultValue("60s") Duration every,
        @DefaultValue("1s") Duration poll,
        @DefaultValue("0.05") double share,
        @DefaultValue("30s") Duration settling,
        @DefaultValue("30d") Duration keepEvents,
        Map<String, URI> services,
        @Nullable Path tokenFile,
        @Nullable Path signingKey) {

    /** Events are compared for two days. The recorder may be behind by a day. */
    private static final Duration MINIMUM_RETENTION = Duration.ofDays(3);

    public ConsoleProperties {
        if (keepEvents.compareTo(MINIMUM_RETENTION) < 0) {
            throw new IllegalArgumentException("paysaga.reconciliation.keep-events is " + keepEvents
                    + ", and must be 3d or more: reconciliation compares the events of the last days.");
        }
        if (!(share > 0 && share <= 1)) {
            throw new IllegalArgumentException(
                    "paysaga.reconciliation.share is " + share + ", and must be greater than 0 and at most 1.");
        }
        if ((tokenFile == null) == (signingKey == null)) {
            throw new IllegalArgumentException("Reconciliation needs a token of scope ops:read to read statements: set"
                    + " paysaga.reconciliation.token-file or paysaga.reconciliation.signing-key, and not both.");
        }
    }
}
