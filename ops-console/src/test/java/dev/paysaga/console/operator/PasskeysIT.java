package dev.paysaga.console.operator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.console.fixture.AccessibilityCheck;
import dev.paysaga.console.fixture.PagesServer;
import dev.paysaga.console.fixture.TlsProxy;
import dev.paysaga.saga.approval.Proposals;
import dev.paysaga.saga.approval.Stake;
import dev.paysaga.saga.suspension.internal.Suspensions;
import dev.paysaga.testkit.TestTokens;
import dev.paysaga.testtools.browser.Browser;
import dev.paysaga.wire.Operations.Decision;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.support.ui.ExpectedConditions;
import org.openqa.selenium.support.ui.WebDriverWait;
import org.openqa.selenium.virtualauthenticator.VirtualAuthenticator;
import org.openqa.selenium.virtualauthenticator.VirtualAuthenticatorOptions;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.security.web.webauthn.api.Bytes;
import org.springframework.transaction.support.TransactionOperations;
import tools.jackson.databind.json.JsonMapper;

/** Named operators in Chromium with a virtual authenticator, behind a proxy that terminates TLS. */
@EnabledIf(value = "dev.paysaga.testtools.browser.Browser#isInstalled", disabledReason = Browser.MISSING)
class PasskeysIT extends PagesServer {

    private static final String URL = TlsProxy.INSTANCE.url();
    private static final Duration WAIT = Duration.ofSeconds(20);
    private static final JsonMapper JSON = JsonMapper.shared();

    private static Browser browser;

    @Autowired
    private OperatorService operators;

    @Autowired
    private Challenges challenges;

    @Autowired
    private Proposals proposals;

    @Autowired
    private TransactionOperations transaction;

    private VirtualAuthenticator device;

    @BeforeAll
    static void start(@LocalServerPort int port, @TempDir Path folder) throws Exception {
        TlsProxy.INSTANCE.forwardTo(port, folder);
        browser = Browser.start();
        browser.driver().executeCdpCommand("Security.setIgnoreCertificateErrors", Map.of("ignore", true));
    }

    @AfterAll
    static void stop() {
        browser.close();
    }

    @BeforeEach
    void begin_without_operators() {
        jdbc.update("delete from user_credentials");
        jdbc.update("delete from operators");
        jdbc.update("delete from differences");
        browser.driver().get("about:blank");
        browser.driver().executeCdpCommand("Network.clearBrowserCookies", Map.of());
        browser.problems();
        device = newDevice();
    }

    @AfterEach
    void remove_the_device() {
        browser.driver().removeVirtualAuthenticator(device);
        jdbc.update("delete from proposals");
        jdbc.update("delete from differences");
    }

    @Test
    void an_invited_operator_creates_a_passkey_signs_out_and_signs_in_again() throws Exception {
        String link = invite(" Alice ", "operator");
        browser.driver().get(link);
        await("#passkey");
        assertThat(browser.driver().getCurrentUrl()).doesNotContain("#");

        accept(link);
        assertThat(await(".person").getText()).contains("Alice");
        await(".person button").click();
        await(".note.good");
        browser.driver().get(URL + "/work-orders");
        await("#passkey button").click();

        await("nav");
        assertThat(browser.driver().getCurrentUrl()).isEqualTo(URL + "/work-orders");
        assertThat(browser.problems()).isEmpty();
        assertThat(log()).containsExactly("cli: Invite Alice as operator", "Alice: Add a passkey: Passkey");
        assertThat(jdbc.queryForList("select k::text from idempotency_keys k", String.class))
                .noneMatch(row -> row.contains("operators"));
        assertThat(admin("/invitations", "ALICE", "approver").body()).contains("operator-exists");
    }

    @Test
    void after_a_loss_an_operator_signs_in_only_after_a_confirmation_or_a_new_link(@Autowired Suspensions suspensions)
            throws Exception {
        String unused = invite("bob", "operator");
        accept(invite("alice", "approver"));
        for (boolean recovered : List.of(false, true)) {
            jdbc.update("insert into backup_restores (backup_at, reported) values (now(), true)");
            jdbc.update("delete from backup_restores");

            assertRefused(unused);
            browser.driver().get(URL + "/work-orders");
            await("#passkey button").click();
            assertThat(await(".note.bad[role=alert]:not([hidden])").getText()).contains("suspended your access");
            assertThat(suspensions.list()).singleElement().asString().contains("alice", "approver, passkeys: Passkey");
            assertThat(send("", "ops:admin", null).body()).contains("\"suspended\":[\"alice\"]");

            if (recovered) {
                accept(link(admin("/recoveries", "alice", null)));
            } else {
                suspensions.confirm("operator", suspensions.list().getFirst().id(), "cli");
                browser.driver().get(URL + "/work-orders");
                await("#passkey button").click();
                await(".person");
            }
            assertThat(suspensions.list()).isEmpty();
        }
    }

    @Test
    void a_used_replaced_expired_or_cut_link_is_refused() throws Exception {
        String used = invite("alice", "operator");
        accept(used);
        String replaced = invite("bob", "operator");
        String expired = invite("Bob", "operator");
        String cut = invite("ada", "operator").replaceFirst(".$", "");
        assertRefused(replaced);
        browser.driver().get(expired);
        await("#passkey");
        jdbc.update("update operators set link_expires_at = now() where name = 'bob'");

        await("#passkey button").click();

        assertThat(await(".note.bad:not([hidden])").getText()).contains("ask your administrator for a new link");
        List.of(used, expired, cut).forEach(PasskeysIT::assertRefused);
        assertThat(passkeys()).isEqualTo(1);
    }

    @Test
    void of_concurrent_uses_of_a_link_one_succeeds() throws Exception {
        String link = invite("alice", "operator");
        var uses = new ArrayList<Callable<Boolean>>();
        for (int i = 0; i < 3; i++) {
            openLink(link);
            Map<String, String> form = response();
            uses.add(() -> operators
                    .acceptInvitation(form.get("secret"), new PasskeyForm(form))
                    .isPresent());
        }

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            assertThat(threads.invokeAll(uses))
                    .extracting(Future::resultNow)
                    .containsExactlyInAnyOrder(true, false, false);
        }
        assertThat(passkeys()).isEqualTo(1);
    }

    @Test
    void a_failed_registration_keeps_the_link() throws Exception {
        openLink(invite("alice", "operator"));
        response();

        browser.driver()
                .executeScript(
                        "const form = document.forms.passkey; form.attestationObject.value = 'AAAA'; HTMLFormElement.prototype.submit.call(form)");

        await("#passkey-problem:not([hidden])");
        await("#passkey button").click();
        await("nav");
    }

    @Test
    void a_sign_in_needs_user_verification() throws Exception {
        accept(invite("alice", "operator"));
        browser.driver().get(URL + "/sign-in");
        browser.driver()
                .executeCdpCommand(
                        "WebAuthn.setResponseOverrideBits", Map.of("authenticatorId", device.getId(), "isBadUV", true));

        await("#passkey button").click();

        assertThat(await(".note.bad:not([hidden])").getText()).startsWith("This passkey was not accepted");
    }

    @Test
    void a_challenge_is_accepted_once_and_only_if_it_is_fresh_and_the_consoles() throws Exception {
        accept(invite("alice", "operator"));
        browser.driver().get(URL + "/sign-in");
        var form = new PasskeyForm(response());

        operators.signIn(form);
        // Synced passkeys have no signature counter that would reveal the replay.
        jdbc.update("update user_credentials set signature_count = 0");

        assertThatThrownBy(() -> operators.signIn(form)).hasMessageContaining("challenge");
        assertThat(challenges.use(challenges.issue(
                        Instant.now().minus(Challenges.LIFETIME).minusSeconds(5))))
                .isFalse();
        byte[] changed = challenges.issue(Instant.now()).getBytes();
        changed[10]++;
        assertThat(challenges.use(new Bytes(changed))).isFalse();
    }

    @Test
    void each_role_may_do_what_it_says_and_a_change_applies_at_once() throws Exception {
        UUID proposed = proposal();
        String page = URL + "/work-orders/console/" + proposed;
        accept(invite("alice", "read-only"));
        browser.driver().get(page);
        assertThat(browser.driver().findElements(By.cssSelector("main form[method=post]")))
                .isEmpty();

        admin("/role-changes", "alice", "operator");
        UUID plain = open("counted 14 cups, expected 10");
        browser.driver().get(URL + "/work-orders/console/" + plain);
        await("form:has(input[value=WRITE_OFF]) button").click();
        await(".note.good");
        assertThat(workOrders.find(plain).orElseThrow().resolution().actor()).isEqualTo("alice");
        browser.driver().get(page);
        await("#rejection");
        assertThat(browser.driver().findElements(By.id("approval"))).isEmpty();

        admin("/role-changes", "alice", "approver");
        browser.driver().get(page);
        admin("/role-changes", "alice", "operator");
        await("#approval button").click();
        assertThat(await(".note.bad").getText()).contains("Only an approver");
        assertThat(workOrders.find(proposed).orElseThrow().isOpen()).isTrue();

        admin("/role-changes", "alice", "approver");
        browser.driver().get(page);
        await("#approval button").click();
        await(".note.good");
        assertThat(jdbc.queryForList("select reviewer from proposals", String.class))
                .containsExactly("alice");
    }

    @Test
    void a_removed_operator_is_signed_out_of_a_live_page_and_keeps_the_name_when_invited_again() throws Exception {
        accept(invite("Alice", "approver"));
        browser.driver().get(URL + "/feed");

        assertThat(admin("/removals", "alice", null).body()).contains("once account-service responds");

        await("#passkey");
        assertPasskeyIsRefused();
        assertThat(admin("/recoveries", "alice", null).statusCode()).isEqualTo(404);
        assertThat(log()).contains("cli: Remove the operator Alice");
        accept(invite("a lice", "read-only"));
        assertThat(await(".person").getText()).contains("Alice (read-only)");
    }

    @Test
    void a_removal_ends_an_unused_link() throws Exception {
        String link = invite("alice", "approver");

        admin("/removals", "alice", null);
        invite("alice", "read-only");

        assertRefused(link);
    }

    @Test
    void a_recovery_deletes_the_passkeys_and_ends_the_sessions() throws Exception {
        accept(invite("alice", "approver"));

        String link = link(admin("/recoveries", "alice", null));

        browser.driver().get(URL + "/orders");
        assertPasskeyIsRefused();
        accept(link);
        assertThat(passkeys()).isEqualTo(1);
    }

    @Test
    void an_operator_adds_a_passkey_on_another_device_and_signs_in_with_it() throws Exception {
        accept(invite("alice", "read-only"));
        await(".person a").click();
        await("#passkey button").click();
        assertThat(await("#passkey-problem:not([hidden])").getText()).contains("already has a passkey");
        browser.driver().removeVirtualAuthenticator(device);
        device = newDevice();

        await("input[name=label]").sendKeys("<b>Phone");
        await("#passkey button").click();

        assertThat(await("#passkeys tbody tr:nth-child(2) td").getText()).isEqualTo("<b>Phone");
        await(".person button").click();
        await(".note.good");
        await("#passkey button").click();
        await("nav");
        assertThat(JSON.readTree(send("", "ops:admin", null).body())
                        .at("/operators/0/passkeys")
                        .asInt())
                .isEqualTo(2);
    }

    @Test
    void a_visitor_of_another_address_gets_a_link_to_the_public_url() {
        browser.driver().get("http://127.0.0.1:" + port + "/orders");

        await("#passkey-elsewhere:not([hidden]) a").click();

        await("#passkey:not([hidden])");
        assertThat(browser.driver().getCurrentUrl()).isEqualTo(URL + "/sign-in?to=%2Forders");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /invitations  | ops ops:money ops:approve | {"name": "bob", "role": "approver"} | 403 | forbidden
            /role-changes | ops ops:money ops:approve | {"name": "bob", "role": "approver"} | 403 | forbidden
            /recoveries   | ops ops:money ops:approve | {"name": "bob"}                     | 403 | forbidden
            /removals     | ops ops:money ops:approve | {"name": "bob"}                     | 403 | forbidden
            ''            | ops ops:money ops:approve |                                     | 403 | forbidden
            /invitations  | ops:admin                 | {"name": "bob", "role": "admin"}    | 400 | read-only, operator or approver
            /invitations  | ops:admin                 | {"name": "<b>", "role": "operator"} | 400 | at most 64
            /invitations  | ops:admin                 | {"name": "bob"}                     | 400 | is required
            /role-changes | ops:admin                 | {"name": "bob", "role": "approver"} | 404 | bob
            /removals     | ops:admin                 | {"name": "bob"}                     | 404 | bob
            """)
    void a_refused_call_names_the_cause_and_changes_nothing(
            String path, String scopes, String body, int status, String cause) throws Exception {
        HttpResponse<String> response = send(path, scopes, body);

        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(response.body()).contains(cause);
        assertThat(jdbc.queryForList("select name from operators")).isEmpty();
        assertThat(log()).isEmpty();
    }

    @Test
    void the_pages_have_no_accessibility_finding() throws Exception {
        var check = new AccessibilityCheck(browser);
        String link = invite("alice", "approver");
        var findings = new ArrayList<>(check.findings(URL + "/sign-in", "sign-in with a passkey"));
        findings.addAll(check.findings(URL + "/invitation/check", "invitation without a secret"));
        findings.addAll(check.findings(() -> openLink(link), "invitation"));
        accept(link);
        findings.addAll(check.findings(URL + "/passkeys", "passkeys"));

        assertThat(findings).isEmpty();
    }

    @Test
    void a_passkey_that_has_become_synchronized_needs_a_new_link() throws Exception {
        accept(invite("Alice", "operator"));
        await(".person button").click();
        await(".note.good");
        browser.driver()
                .executeCdpCommand(
                        "WebAuthn.setCredentialProperties",
                        Map.of(
                                "authenticatorId", device.getId(),
                                "credentialId",
                                        Base64.getEncoder()
                                                .encodeToString(device.getCredentials()
                                                        .getFirst()
                                                        .getId()),
                                "backupEligibility", true));

        await("#passkey button").click();

        assertThat(await(".note.bad:not([hidden])").getText()).contains("no longer works", "new link");
    }

    private static VirtualAuthenticator newDevice() {
        return browser.driver()
                .addVirtualAuthenticator(new VirtualAuthenticatorOptions()
                        .setHasResidentKey(true)
                        .setHasUserVerification(true)
                        .setIsUserVerified(true));
    }

    private static void openLink(String link) {
        browser.driver().get("about:blank");
        browser.driver().get(link);
        await("#passkey");
    }

    private static void accept(String link) {
        openLink(link);
        await("#passkey button").click();
        await("body:not(:has(#passkey)) nav");
    }

    private static void assertRefused(String link) {
        browser.driver().get("about:blank");
        browser.driver().get(link);
        assertThat(await(".note.bad:not([hidden])").getText()).contains("was used, has expired");
    }

    private static void assertPasskeyIsRefused() {
        await("#passkey button").click();
        // The page before it can have a note too, about the ended session.
        new WebDriverWait(browser.driver(), WAIT).until(ExpectedConditions.urlContains("ended=passkey"));
        assertThat(await(".note.bad:not([hidden])").getText()).startsWith("This passkey was not accepted");
    }

    /** The fields that the page would submit. */
    @SuppressWarnings("unchecked")
    private static Map<String, String> response() {
        await("#passkey");
        browser.driver().executeScript("document.forms.passkey.submit = () => document.body.classList.add('answered')");
        await("#passkey button").click();
        await("body.answered");
        return (Map<String, String>)
                browser.driver().executeScript("return Object.fromEntries(new FormData(document.forms.passkey))");
    }

    private UUID proposal() {
        UUID id = open("the wallet has 0.50 too much");
        jdbc.update("""
                insert into differences (id, rule, subject, detail, about, merchant_id, currency, amount, reported_at)
                values (?, 'account-balance', 'm/w', 'stored 0.50, transfers say 0.00', ?, 'm', 'EUR', 50, now())
                """, id, id);
        Decision decision = JSON.readValue(
                "{\"action\": \"POST_TO_SUSPENSE\", \"account\": \"m/w\", \"currency\": \"EUR\", \"amount\": 50}",
                Decision.class);
        transaction.executeWithoutResult(status -> proposals.propose(id, decision, new Stake("EUR", 50), "bob"));
        return id;
    }

    private String invite(String name, String role) throws Exception {
        return link(admin("/invitations", name, role));
    }

    private static String link(HttpResponse<String> response) {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JSON.readTree(response.body()).path("link").asString();
    }

    private HttpResponse<String> admin(String path, String name, String role) throws Exception {
        return send(
                path,
                "ops:admin",
                JSON.writeValueAsString(role == null ? Map.of("name", name) : Map.of("name", name, "role", role)));
    }

    /** Always with the same idempotency key, which must be ignored. */
    private HttpResponse<String> send(String path, String scopes, String body) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v1/operators" + path))
                .header("Authorization", "Bearer " + TestTokens.tokenWith(Map.of("sub", "cli", "scope", scopes)))
                .header("Idempotency-Key", "the-same-for-all-operators")
                .header("Content-Type", "application/json");
        try (var http = HttpClient.newHttpClient()) {
            return http.send(
                    (body == null ? request : request.POST(BodyPublishers.ofString(body))).build(),
                    BodyHandlers.ofString());
        }
    }

    private List<String> log() {
        return jdbc.queryForList("select actor || ': ' || title from actions order by at", String.class);
    }

    private int passkeys() {
        return jdbc.queryForList("select label from user_credentials").size();
    }

    private static WebElement await(String selector) {
        return browser.await(selector, WAIT);
    }
}
