package dev.paysaga.cli.doctor.domain;

import static dev.paysaga.cli.doctor.domain.Finding.failure;
import static dev.paysaga.cli.doctor.domain.Finding.ok;
import static dev.paysaga.cli.doctor.domain.Finding.warning;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.wire.internal.TopicRetention;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Rules about what the services store. JSON parameters are responses of the operators' API. */
public final class ServiceRules {

    /** A tenth of max_slot_wal_keep_size, at which PostgreSQL gives up the slot. */
    private static final long LONGEST_LAG_BYTES = 100L << 20;

    /** The default of {@code saga.outbox.retention}. */
    private static final Duration OUTBOX_RETENTION = Duration.ofDays(3);

    private ServiceRules() {}

    /** @param health the response of {@code /actuator/health} */
    public static Finding health(String service, JsonNode health) {
        JsonNode closed = health.at("/components/recovery/details/reason");
        JsonNode suspended = health.at("/components/suspensions/details/reason");
        if (closed.isTextual()) {
            return failure(service + " is closed: " + closed.asText());
        }
        if (!health.path("status").asText().equals("UP")) {
            return HostRules.notRunning(service, "not healthy");
        }
        return suspended.isTextual() ? failure(service + ": " + suspended.asText()) : ok("All are healthy.");
    }

    public static List<Finding> topics(List<TopicRetention> topics) {
        var problems = new ArrayList<Finding>();
        for (TopicRetention topic : topics) {
            topic.problem(OUTBOX_RETENTION)
                    .ifPresent(text -> problems.add(topic.compacted() ? failure(text) : warning(text)));
        }
        return Finding.orOk(problems, "No topic has settings that lose events.");
    }

    /** @param walStatus as in pg_replication_slots */
    public record Slot(boolean active, @Nullable String walStatus, long lagBytes) {}

    /**
     * @param age of the last success, or of the schedule if there was none
     * @param error null unless the last attempt failed
     */
    public record Backup(
            Duration every,
            Duration age,
            boolean succeeded,
            @Nullable String error,
            boolean sameMachine) {}

    public static Finding slot(String service, @Nullable Slot slot) {
        String advice = ". See ./paysaga logs " + service + ", and OutboxLags in docs/operate/runbook.md.";
        if (slot == null || "lost".equals(slot.walStatus()) || !slot.active()) {
            String state = slot == null ? "missing" : "lost".equals(slot.walStatus()) ? "lost" : "not in use";
            return failure("The slot of " + service + " is " + state + ", so its events are not published" + advice);
        }
        return slot.lagBytes() > LONGEST_LAG_BYTES
                ? warning("The slot of " + service + " is " + (slot.lagBytes() >> 20) + " MiB behind" + advice)
                : ok("All are active and up to date.");
    }

    /** @param unprotected the standbys that events do not wait for; null for none */
    public static Finding standbys(String database, @Nullable String unprotected) {
        return unprotected == null
                ? ok("No standby is unprotected.")
                : warning(
                        "Events do not wait for the standby of " + database + " (" + unprotected
                                + "), so a failover to it can force a restore of all databases. See StandbyUnprotected in docs/operate/runbook.md.");
    }

    /**
     * @param paid ids of accounts that have had a payment since their last callback
     * @param domainChanged when the server last got another domain
     */
    public static List<Finding> providers(JsonNode response, Set<String> paid, Instant domainChanged) {
        List<JsonNode> active = response.path("providerAccounts")
                .valueStream()
                .filter(account -> account.path("status").asText().equals("ACTIVE"))
                .toList();
        var found = new ArrayList<Finding>();
        if (active.isEmpty()) {
            found.add(warning("No provider account, so no card payments. Connect one as in docs/integrate/cards.md."));
        }
        for (JsonNode account : active) {
            String merchant = account.path("merchantId").asText() + ": ";
            String id = account.path("providerAccountId").asText();
            String secrets = "POST /v1/provider-accounts/" + id + "/secrets.";
            String url = account.path(account.hasNonNull("callbackUrl") ? "callbackUrl" : "callbackPath")
                    .asText();
            String endpoint = "a webhook endpoint at " + url;
            Instant lastHeard =
                    Instant.parse(account.path(account.hasNonNull("lastCallbackAt") ? "lastCallbackAt" : "createdAt")
                            .asText());
            boolean live = account.path("live").asBoolean();
            if (account.path("keyRejected").asBoolean()) {
                found.add(failure(merchant + "The provider rejects the API key. Store a valid one with " + secrets));
            }
            for (JsonNode problem : account.path("warnings")) {
                String text = merchant + problem.asText() + " The console's Providers page has the details.";
                found.add(live ? failure(text) : warning(text));
            }
            if (!account.path("hasWebhookSecret").asBoolean()) {
                found.add(failure(merchant + "No webhook secret, so callbacks are refused. At the provider, create "
                        + endpoint + ", and store its secret with " + secrets));
            } else if (lastHeard.isBefore(domainChanged)) {
                found.add(warning(merchant
                        + "No callback has arrived since the domain changed. In the provider's dashboard,"
                        + " set the webhook endpoint's URL to " + url + ". The next callback ends this warning."));
            } else if (paid.contains(id)) {
                found.add(warning(
                        merchant + "Payments were made, but no callback has arrived since. Check that the provider has "
                                + endpoint + ", with the stored secret."));
            }
            if (!live) {
                found.add(warning(
                        merchant + "Test mode, so no real money moves. To go live, see docs/operate/go-live.md."));
            }
        }
        return Finding.orOk(found, "No key was rejected, and callbacks are set up.");
    }

    public static Finding workOrders(String service, JsonNode page) {
        JsonNode open = page.path("workOrders");
        return open.isEmpty()
                ? ok("None is open.")
                : warning("%s has %s open: %s. Resolve them in the console."
                        .formatted(service, count(page, open), new TreeSet<>(open.findValuesAsText("kind"))));
    }

    public static Finding parkedEvents(String service, JsonNode page) {
        JsonNode parked = page.path("parkedEvents");
        return parked.isEmpty()
                ? ok("None is parked.")
                : failure("%s has %s parked. Fix the cause that the console shows, and redrive them there."
                        .formatted(service, count(page, parked)));
    }

    private static String count(JsonNode page, JsonNode items) {
        return (page.path("hasMore").asBoolean() ? "over " : "") + items.size();
    }

    /** @param live whether the server takes real money */
    public static List<Finding> backup(@Nullable Backup backup, boolean live) {
        String advice = " See ./paysaga logs backup, then run: ./paysaga backup";
        if (backup == null) {
            return List.of(failure("No backups are scheduled." + advice));
        }
        String last = backup.succeeded()
                ? "The last good backup is " + backup.age().toMinutes() + " min old."
                : "No backup has succeeded yet.";
        Finding state;
        if (backup.error() != null) {
            state = failure("The last attempt failed (" + backup.error() + "). " + last + advice);
        } else if (backup.age().compareTo(backup.every().multipliedBy(2)) > 0) {
            state = failure("Backups are overdue. " + last + advice);
        } else {
            state = backup.succeeded() ? ok(last) : warning(last + advice);
        }
        String local =
                "Backups are on this machine, and would be lost with it. Store them elsewhere, as in docs/operate/recovery.md.";
        return backup.sameMachine() ? List.of(state, live ? failure(local) : warning(local)) : List.of(state);
    }

    /** @param lockedOut the names of operators whose passkeys all belong to another domain */
    public static Finding operators(JsonNode response, List<String> lockedOut, boolean approvalLimits) {
        if (!lockedOut.isEmpty()) {
            return warning("The passkeys of " + String.join(", ", lockedOut)
                    + " belong to another domain, and do not work here."
                    + " For each, run ./paysaga operators recover --name NAME, and have that person open the link.");
        }
        if (response.at("/accessRemains/0").isTextual()) {
            return warning(
                    response.at("/accessRemains/0").asText()
                            + " may still have API keys, webhook secrets or proposals. Repeat ./paysaga operators remove or set-role.");
        }
        List<String> roles = response.path("operators")
                .valueStream()
                .filter(operator -> operator.path("passkeys").asInt() > 0)
                .map(operator -> operator.path("role").asText())
                .filter(role -> !role.equals("read-only"))
                .toList();
        String invite =
                " Run ./paysaga operators invite --name NAME --role approver, and have that person open the link.";
        if (roles.isEmpty()) {
            return warning("No operator can sign in and act." + invite);
        }
        return approvalLimits && roles.stream().filter("approver"::equals).count() < 2
                ? warning("Approval limits are on, and an approval needs a second approver." + invite)
                : ok(roles.size() + " can sign in and act.");
    }

    /** Names no URL, because that of a chat tool is a secret. */
    public static Finding notifications(JsonNode response) {
        List<JsonNode> receivers = response.path("endpoints")
                .valueStream()
                .filter(endpoint -> endpoint.path("status").asText().equals("ENABLED"))
                .filter(endpoint -> endpoint.path("events").isEmpty()
                        || endpoint.path("events").toString().contains("\"work_order.opened\""))
                .toList();
        if (receivers.isEmpty()) {
            return warning("No one is notified of work orders and failed backups. Run: ./paysaga notify ADDRESS");
        }
        return receivers.stream().anyMatch(endpoint -> endpoint.hasNonNull("failingSince"))
                ? warning("Deliveries to an operator's address fail. To see which, run: ./paysaga notify")
                : ok("Operators are notified of work orders.");
    }
}
