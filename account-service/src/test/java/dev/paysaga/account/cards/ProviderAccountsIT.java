package dev.paysaga.account.cards;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.paysaga.saga.secret.KeyRotation;
import dev.paysaga.saga.secret.SecretSeal;
import dev.paysaga.sandbox.Books;
import dev.paysaga.sandbox.CallbackMode;
import dev.paysaga.sandbox.Operation;
import dev.paysaga.sandbox.Permission;
import dev.paysaga.sandbox.SandboxAccount;
import dev.paysaga.sandbox.SandboxFault;
import dev.paysaga.testkit.TestTokens;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.io.ClassPathResource;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.client.RestTestClient.ResponseSpec;
import tools.jackson.databind.JsonNode;

/** Provider accounts, their secrets and their callbacks. */
class ProviderAccountsIT extends CardTestBase {

    private static final String ACCOUNTS = "/v1/provider-accounts";

    private final SandboxAccount other = SANDBOX.account("other-" + merchant);

    @Test
    void a_pasted_key_finds_the_same_account_and_no_secret_is_shown_or_stored_readably() {
        JsonNode again = json(
                post(admin, ACCOUNTS, "{'provider': 'Stripe', 'apiKey': ' %s\\u200b\\n'}".formatted(stripe.apiKey())));

        assertThat(again.path("providerAccountId").asString()).isEqualTo(providerAccount.toString());
        assertThat(again.path("hasWebhookSecret").asBoolean()).isTrue();
        String stored = jdbc.sql(
                        "select a::text || encode(secrets, 'escape') from provider_accounts a where merchant_id = ?")
                .param(merchant)
                .query(String.class)
                .single();
        assertThat(again + stored + json(get(OPS, ACCOUNTS))).doesNotContain(stripe.apiKey(), stripe.webhookSecret());
    }

    @Test
    void bad_requests_are_refused_with_their_cause() {
        String stranger = TestTokens.token("stranger", "providers:write");
        assertProblem(post(admin, ACCOUNTS, "{'provider': 'stripe'}"), "invalid-request");
        assertProblem(post(admin, ACCOUNTS, "{'provider': 'bank', 'apiKey': 'k'}"), "invalid-request");
        assertProblem(post(admin, path("/secrets"), "{}"), "invalid-request");
        assertProblem(changeKey("two words"), "invalid-request");
        assertProblem(changeKey("sk_test_unknown"), "provider-key-refused");
        assertProblem(changeKey("sk_live_unknown"), "provider-key-refused");
        assertProblem(changeKey(other.apiKey()), "provider-key-refused");
        assertProblem(register(admin, other), "provider-account-exists");
        assertProblem(register(token, stripe), "forbidden");
        assertProblem(get(stranger, path("")), "not-found");
        assertProblem(post(stranger, path("/secrets"), "{'webhookSecret': 's'}"), "not-found");
        assertProblem(post(stranger, path("/disable"), ""), "not-found");
        assertProblem(post(OPS, "/v1/payments/" + newOrder() + "/inquiries", ""), "not-found");
        stripe.failNext(Operation.IDENTIFY, SandboxFault.SERVER_ERROR);
        assertProblem(register(admin, stripe), "provider-unavailable");

        assertThat(json(get(admin, ACCOUNTS)).path("providerAccounts")).hasSize(1);
    }

    @Test
    void a_capture_outlasts_a_revoked_key_and_a_disabled_account() {
        UUID order = authorized();
        post(admin, path("/disable"), "").expectStatus().isOk();
        assertThat(poll(byCard(newOrder(), merchant, 1000))).containsExactly("PaymentDeclined");
        String newKey = stripe.rollApiKey();

        poll(capture(order, "C", 1000));

        awaitKeyRejected();
        awaitStatus(order, "CAPTURING");
        changeKey(newKey).expectStatus().isOk();
        awaitBalance(1000);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CONNECTED_ACCOUNT_READ  | connected_account_read
            CHECKOUT_SESSION_WRITE  | checkout_session_write
            PAYMENT_INTENT_WRITE    | payment_intent_write
            CHARGE_WRITE            | charge_write
            CHARGE_READ             | charge_write, charge_read
            BALANCE_READ            | balance_read
            DISPUTE_READ EVENT_READ | dispute_read, event_read
            """)
    void a_key_that_lacks_permissions_is_not_stored_and_the_response_names_them(String missing, String named) {
        byte[] before = sealed();
        String key = stripe.rollApiKey();
        stripe.denyPermissions(
                Stream.of(missing.split(" ")).map(Permission::valueOf).toArray(Permission[]::new));

        for (ResponseSpec response : List.of(register(admin, stripe), changeKey(key))) {
            assertThat(json(response.expectStatus().isEqualTo(422))
                            .path("detail")
                            .asString())
                    .contains("permissions: " + named + ".");
        }
        assertThat(sealed()).isEqualTo(before);
        assertThat(stripe.books().payments()).isEmpty();
    }

    @Test
    void a_key_that_loses_a_permission_charges_no_further_payer_until_it_is_granted_again() {
        UUID first = authorized();
        UUID second = authorized();
        stripe.denyPermissions(Permission.CHARGE_READ);
        poll(capture(first, "C", 1000));
        awaitKeyRejected();

        poll(capture(second, "C", 1000));
        UUID third = newOrder();
        poll(byCard(third, merchant, 1000));

        awaitStatus(third, "FAILED");
        awaitRetries(second);
        assertThat(stripe.books().payments()).extracting(Books.Entry::captured).containsExactly(1000L, 0L);
        assertThat(view().path("lastError").asString()).contains("charge_read");
        stripe.denyPermissions();
        awaitBalance(2000);
        assertThat(view().path("keyRejected").asBoolean()).isFalse();
        started();
    }

    @Test
    void a_key_that_was_stored_without_a_check_charges_no_payer_before_it_passes_one() {
        UUID order = authorized();
        workers.stop();
        stripe.denyPermissions(Permission.DISPUTE_READ);
        changeAccount("key_checked_at = default, key_check_due_at = default");
        stripe.failAlways(Operation.IDENTIFY, SandboxFault.SERVER_ERROR);
        poll(capture(order, "C", 1000));
        UUID waiting = newOrder();
        poll(byCard(waiting, merchant, 1000));

        workers.start();

        awaitRetries(order);
        awaitRetries(waiting);
        awaitStatus(waiting, "CREATED");
        stripe.release();
        awaitStatus(waiting, "FAILED");
        assertThat(stripe.books().payments()).extracting(Books.Entry::captured).containsExactly(0L);
        stripe.denyPermissions();
        changeKey(stripe.apiKey()).expectStatus().isOk();
        awaitBalance(1000);
    }

    @Test
    void a_stored_key_that_cannot_read_the_balance_keeps_taking_payments() {
        stripe.denyPermissions(Permission.BALANCE_READ);
        changeAccount("key_checked_at = default, key_check_due_at = default");

        paid();

        assertThat(view().path("keyRejected").asBoolean()).isFalse();
    }

    @Test
    void a_daily_check_that_fails_is_repeated_soon() {
        stripe.denyPermissions(Permission.DISPUTE_READ);
        changeAccount("key_checked_at = now() - interval '1 day', key_check_due_at = now()");
        awaitKeyRejected();

        stripe.denyPermissions();

        awaitKeyAccepted();
    }

    @Test
    void a_rejection_that_an_earlier_release_has_recorded_causes_a_check() throws IOException {
        changeAccount("key_rejected = true");

        jdbc.sql(new ClassPathResource("db/migration/V153__overlooked_key_checks.sql").getContentAsString(UTF_8))
                .update();

        awaitKeyAccepted();
        started();
    }

    @Test
    void refused_pages_are_explained_and_counted_until_one_is_created(
            @Autowired ProviderUpkeep upkeep, @Autowired MeterRegistry meters) {
        stripe.setupIncomplete(true);
        for (int i = 0; i < 3; i++) {
            UUID order = newOrder();
            poll(byCard(order, merchant, 1000));
            awaitStatus(order, "FAILED");
        }

        assertThat(view().path("lastError").asString()).contains("HTTP 400", "needs a business name", "request req_");
        assertThat(json(register(admin, stripe)).path("warnings").toString())
                .contains("cannot take live payments", "refused the last 3");
        assertThat(json(get(OPS, "/v1/statement?sections=providerAccounts")).path("providerAccounts"))
                .filteredOn(account -> account.path("refusing").asBoolean())
                .extracting(account -> account.path("merchantId").asString())
                .containsExactly(merchant);
        upkeep.run();
        assertThat(meters.get("paysaga.provider.accounts.refusing").gauge().value())
                .isOne();

        stripe.setupIncomplete(false);
        register(admin, stripe);
        started();
        upkeep.run();
        assertThat(view().path("warnings")).isEmpty();
        assertThat(meters.get("paysaga.provider.accounts.refusing").gauge().value())
                .isZero();
    }

    @Test
    void thin_events_move_a_payment_also_if_they_name_a_refund_or_dispute_that_is_not_known_yet() {
        stripe.callbacks(CallbackMode.THIN);
        UUID order = paid();
        eventually(() -> assertThat(stripe.traffic().callbacksPending()).isZero());
        jdbc.sql("update provider_accounts set changes_at = changes_at - interval '1 minute' where merchant_id = ?")
                .param(merchant)
                .update();

        stripe.refund(page(order), 100);
        stripe.dispute(page(order), 200);

        awaitBalance(700);
    }

    @Test
    void only_a_new_callback_with_a_valid_signature_causes_an_inquiry() {
        UUID order = started();
        workers.stop();
        long before = hints(order);
        String body = event(page(order));
        Instant now = Instant.now();

        assertProblem(callback(body + " ", stripe.sign(body, now)), "invalid-callback");
        assertProblem(callback(body, stripe.sign(body, now.minusSeconds(301))), "invalid-callback");
        assertProblem(callback(body, other.sign(body, now)), "invalid-callback");
        assertProblem(callback(body, ""), "invalid-callback");
        assertProblem(signed(stripe, "{"), "invalid-callback");
        assertProblem(signed(stripe, body + " ".repeat(256 * 1024)), "payload-too-large");
        signed(stripe, event("cs_foreign")).expectStatus().isOk();
        assertThat(hints(order)).isEqualTo(before);

        signed(stripe, body).expectStatus().isOk();
        signed(stripe, body).expectStatus().isOk();
        assertThat(hints(order)).isEqualTo(before + 1);

        JsonNode foreign = json(register(TestTokens.token("other-" + merchant, "providers:write"), other));
        providerAccount = UUID.fromString(foreign.path("providerAccountId").asString());
        signed(other, body).expectStatus().isOk();
        assertThat(hints(order)).isEqualTo(before + 1);
    }

    @Test
    void the_previous_webhook_secret_is_valid_for_a_day(@Autowired ProviderAccountStore store) {
        signed(stripe, event("cs_1")).expectStatus().isOk();
        for (int i = 0; i < 2; i++) {
            post(admin, path("/secrets"), "{'webhookSecret': '%s'}".formatted(other.webhookSecret()))
                    .expectStatus()
                    .isOk();
        }

        signed(stripe, event("cs_1")).expectStatus().isOk();
        signed(other, event("cs_1")).expectStatus().isOk();
        assertThat(store.access(providerAccount)
                        .orElseThrow()
                        .secrets()
                        .at(Instant.now().plus(Duration.ofHours(25)))
                        .webhookSecrets())
                .containsExactly(other.webhookSecret());
    }

    @Test
    void secrets_of_an_older_key_are_encrypted_with_the_newest(
            @Autowired SecretSeal seal, @Autowired ProviderUpkeep upkeep, @TempDir Path folder) throws IOException {
        SecretSeal older = SecretSeal.of(Files.writeString(folder.resolve("keys"), SEAL_KEYS.getLast()), "keys");
        byte[] secrets = seal.open(sealed(), providerAccount);
        jdbc.sql("update provider_accounts set secrets = ? where merchant_id = ?")
                .params(older.seal(secrets, providerAccount), merchant)
                .update();

        upkeep.run();

        assertThat(seal.isCurrent(sealed())).isTrue();
        assertThat(seal.open(sealed(), providerAccount)).isEqualTo(secrets);
    }

    @Test
    void secrets_stay_readable_for_a_replica_without_the_newest_key(
            @Autowired ProviderUpkeep upkeep, @TempDir Path folder) throws IOException {
        SecretSeal older = SecretSeal.of(Files.writeString(folder.resolve("keys"), SEAL_KEYS.getLast()), "keys");
        try (var replica = KeyRotation.start(older, jdbc)) {
            post(admin, path("/secrets"), "{'webhookSecret': 'whsec_replaced'}")
                    .expectStatus()
                    .isOk();
            upkeep.run();

            assertThat(replica.seal().open(sealed(), providerAccount))
                    .asString(StandardCharsets.UTF_8)
                    .contains("whsec_replaced");
        } finally {
            jdbc.sql("delete from key_lists where cardinality(keys) = 1").update();
        }
    }

    @Test
    void secrets_whose_key_is_lost_are_reported_and_can_be_replaced(@Autowired ProviderUpkeep upkeep) {
        workers.stop();
        jdbc.sql("update provider_accounts set secrets = set_byte(secrets, 3, 9) where merchant_id = ?")
                .param(merchant)
                .update();

        upkeep.run();

        assertThat(json(get(admin, path(""))).path("lastError").asString()).contains("cannot be decrypted");
        assertProblem(post(admin, path("/secrets"), "{'webhookSecret': 'whsec_new'}"), "invalid-request");
        register(admin, stripe).expectStatus().isCreated();
        signed(stripe, event("cs_1")).expectStatus().isOk();
    }

    @Test
    void test_and_live_accounts_cannot_share_a_database() {
        workers.stop();
        transaction.executeWithoutResult(status -> {
            status.setRollbackOnly();
            jdbc.sql("update provider_accounts set live = true where merchant_id = ?")
                    .param(merchant)
                    .update();

            assertThatIllegalStateException()
                    .isThrownBy(workers::afterSingletonsInstantiated)
                    .withMessageContaining("account.cards.live");
        });
    }

    /** The port is open by then, and waiting clients can hold every connection. A query that timed out would end the service. */
    @Test
    void the_workers_start_without_waiting_for_the_database() {
        workers.stop();
        transaction.executeWithoutResult(status -> {
            jdbc.sql("lock table provider_accounts").update();

            assertThat(CompletableFuture.runAsync(workers::start)).succeedsWithin(Duration.ofSeconds(30));
        });
        assertThat(workers.isRunning()).isTrue();
    }

    private JsonNode view() {
        return json(get(admin, path("")));
    }

    private void changeAccount(String assignments) {
        jdbc.sql("update provider_accounts set " + assignments + " where merchant_id = ?")
                .param(merchant)
                .update();
    }

    private void awaitKeyAccepted() {
        eventually(() -> assertThat(view().path("keyRejected").asBoolean()).isFalse());
    }

    private void awaitKeyRejected() {
        eventually(() -> assertThat(view().path("keyRejected").asBoolean()).isTrue());
    }

    /** Waits until the payment has had several turns without progress. */
    private void awaitRetries(UUID order) {
        eventually(() -> assertThat(jdbc.sql("select retries from card_payments where order_id = ?")
                        .param(order)
                        .query(Integer.class)
                        .single())
                .isGreaterThan(1));
    }

    private byte[] sealed() {
        return jdbc.sql("select secrets from provider_accounts where merchant_id = ?")
                .param(merchant)
                .query((row, n) -> row.getBytes(1))
                .single();
    }

    private long hints(UUID order) {
        return jdbc.sql("select hints from card_payments where order_id = ?")
                .param(order)
                .query(Long.class)
                .single();
    }

    private static String event(String page) {
        return """
                {"id": "evt_1", "type": "checkout.session.expired", "data": {"object": {"id": "%s", "object": "checkout.session"}}}
                """.formatted(page);
    }

    private ResponseSpec signed(SandboxAccount signer, String body) {
        return callback(body, signer.sign(body, Instant.now()));
    }

    private ResponseSpec callback(String body, String signature) {
        return http.post()
                .uri("/v1/provider-callbacks/" + providerAccount)
                .header("Stripe-Signature", signature)
                .contentType(MediaType.APPLICATION_JSON)
                .body(body)
                .exchange();
    }

    private ResponseSpec changeKey(String key) {
        return post(admin, path("/secrets"), "{'apiKey': '" + key + "'}");
    }

    private String path(String rest) {
        return ACCOUNTS + "/" + providerAccount + rest;
    }

    private static void assertProblem(ResponseSpec response, String type) {
        assertThat(json(response).path("type").asString()).isEqualTo("urn:paysaga:problem:" + type);
    }
}
