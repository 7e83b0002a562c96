package dev.paysaga.sandbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.sandbox.ControlApi.Action;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Controls one account of a running sandbox, as payer, dashboard user and tester. Thread-safe.
 *
 * <p>A {@code page} is the pay page's URL or the session's id. Amounts are in Stripe's units. Methods throw
 * {@link UncheckedIOException} if the sandbox is unavailable, and {@link IllegalStateException} if it refuses.
 */
public final class SandboxAccount {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final URI sandbox;
    private final String path;

    private SandboxAccount(URI sandbox, String name) {
        this.sandbox = sandbox;
        this.path = "/_sandbox/accounts/" + URLEncoder.encode(name, UTF_8).replace("+", "%20");
    }

    /** Creates the account if there is none of this name. */
    public static SandboxAccount open(URI sandbox, String name) {
        var account = new SandboxAccount(sandbox, name);
        account.post("", Map.of());
        return account;
    }

    public String id() {
        return setting("id");
    }

    public String apiKey() {
        return setting("apiKey");
    }

    public String webhookSecret() {
        return setting("webhookSecret");
    }

    /** Revokes the API key, and returns the new one. */
    public String rollApiKey() {
        post("", Map.of("apiKey", "sk_test_" + Account.newToken()));
        return apiKey();
    }

    /** The API key keeps all other permissions. Without arguments, it has all. */
    public void denyPermissions(Permission... missing) {
        post("", Map.of("missingPermissions", missing));
    }

    /** On for a new account. Paysaga 0.3.0 can create pages only while it is off. */
    public void managedPayments(boolean on) {
        post("", Map.of("managedPayments", on));
    }

    /** While it is incomplete, the account cannot charge and its pages are refused. */
    public void setupIncomplete(boolean incomplete) {
        post("", Map.of("setupIncomplete", incomplete));
    }

    /** While they are on, requests above Stripe's live limits get 429, and count in {@link Traffic#rateLimited()}. */
    public void rateLimits(boolean on) {
        post("", Map.of("rateLimits", on));
    }

    /** Whether refunds of iDEAL and debits are pending for a minute. */
    public void slowRefunds(boolean on) {
        post("", Map.of("slowRefunds", on));
    }

    public void sendCallbacksTo(@Nullable URI url) {
        post("", Collections.singletonMap("callbackUrl", url));
    }

    public List<WebhookEndpoint> endpoints() {
        return get("", JsonNode.class)
                .path("endpoints")
                .valueStream()
                .map(each -> Json.MAPPER.convertValue(each, WebhookEndpoint.class))
                .toList();
    }

    /** Replaces all webhook endpoints, as a dashboard user could. */
    public void endpoints(List<WebhookEndpoint> all) {
        post("", Map.of("endpoints", all));
    }

    public void callbacks(CallbackMode mode) {
        post("", Map.of("callbacks", mode));
    }

    /** The {@code Stripe-Signature} header of a callback. */
    public String sign(String body, Instant at) {
        return CallbackSender.signature(webhookSecret(), body, at);
    }

    /**
     * Submits the pay page, and passes 3-D Secure if the card requires it. Safe to repeat.
     *
     * @return false if the card was declined or the page is closed
     */
    public boolean pay(String page, TestCard card) {
        return pay(page, card, "");
    }

    public boolean pay(String page, TestCard card, String email) {
        return submit(page, "card=" + card.number + "&email=" + URLEncoder.encode(email, UTF_8))
                || (card == TestCard.THREE_D_SECURE && submit(page, "challenge=pass"));
    }

    /**
     * Submits a pay page that {@linkplain TestMethod offers the method}. Safe to repeat.
     *
     * @return false if the page is closed; true also for a debit that is not decided
     */
    public boolean pay(String page, TestMethod method) {
        return pay(page, method, "");
    }

    public boolean pay(String page, TestMethod method, String email) {
        return submit(page, "method=" + method.formValue() + "&email=" + URLEncoder.encode(email, UTF_8));
    }

    boolean submit(String page, String form) {
        return !send("/pay/" + PayPage.sessionId(page), form)
                .headers()
                .firstValue("Location")
                .orElseThrow()
                .startsWith("/");
    }

    public void capture(String page, long amount) {
        dashboard(Action.CAPTURE, page, amount);
    }

    public void voidHold(String page) {
        dashboard(Action.VOID, page, null);
    }

    public void expirePage(String page) {
        dashboard(Action.EXPIRE, page, null);
    }

    public void refund(String page, long amount) {
        dashboard(Action.REFUND, page, amount);
    }

    /** Fails the latest refund that has not failed. */
    public void failRefund(String page) {
        dashboard(Action.FAIL_REFUND, page, null);
    }

    /** Cancels the latest refund that has not failed, as staff can in the dashboard. */
    public void cancelRefund(String page) {
        dashboard(Action.CANCEL_REFUND, page, null);
    }

    public void openReview(String page) {
        dashboard(Action.OPEN_REVIEW, page, null);
    }

    public void approveReview(String page) {
        dashboard(Action.APPROVE_REVIEW, page, null);
    }

    public void dispute(String page, long amount) {
        dashboard(Action.DISPUTE, page, amount);
    }

    /** Corrects the latest dispute, in the currency of its withdrawal. A negative amount withdraws more. */
    public void adjustDispute(String page, long amount) {
        dashboard(Action.ADJUST_DISPUTE, page, amount);
    }

    /** Decides the oldest open dispute. */
    public void closeDispute(String page, boolean won) {
        dashboard(won ? Action.WIN_DISPUTE : Action.LOSE_DISPUTE, page, null);
    }

    /** Decides a processing debit before its five days have passed. */
    public void succeedDebit(String page) {
        dashboard(Action.SUCCEED_DEBIT, page, null);
    }

    public void failDebit(String page) {
        dashboard(Action.FAIL_DEBIT, page, null);
    }

    /** The payer's bank takes back a debit that has succeeded: a lost dispute of the whole amount, even after a refund. */
    public void returnDebit(String page) {
        dashboard(Action.RETURN_DEBIT, page, null);
    }

    /** For benchmarks: copies an authorized or processing payment once for each order, and returns the new pages. */
    public List<String> copyHold(String page, List<String> orderIds) {
        return List.of(
                read(send(path + "/copies", Json.write(Map.of("page", page, "orderIds", orderIds))), String[].class));
    }

    /** Pays part of the balance to the bank. */
    public void payOut(String currency, long amount) {
        post("/balance", new Balance.Request(Balance.Action.PAYOUT, currency, amount));
    }

    /** Pays out pending funds too, through an advance. */
    public void payOutInstantly(String currency, long amount) {
        post("/balance", new Balance.Request(Balance.Action.INSTANT_PAYOUT, currency, amount));
    }

    /** The bank returns the latest payout that it still has. */
    public void reversePayout(String currency) {
        post("/balance", new Balance.Request(Balance.Action.REVERSE_PAYOUT, currency, null));
    }

    /** Charges a fee that belongs to no payment. */
    public void chargeFee(String currency, long amount) {
        post("/balance", new Balance.Request(Balance.Action.FEE, currency, amount));
    }

    /** Passes on a card network's fee. */
    public void chargeNetworkCost(String currency, long amount) {
        post("/balance", new Balance.Request(Balance.Action.NETWORK_COST, currency, amount));
    }

    /** From now on, payments in one currency settle in the other at this rate. Equal currencies and the rate 1 end that. */
    public void convert(String from, String to, String rate) {
        post("/rates", new ExchangeRate(from, to, new BigDecimal(rate)));
    }

    /** All balance transactions as CSV. */
    public String itemizedReport() {
        return send(path + "/report", null).body();
    }

    /** All payouts as camt.053. The bank account's number is this account's name. */
    public String bankStatement(String currency) {
        return send(path + "/bank?currency=" + currency, null).body();
    }

    /** Moves this account's clock, and runs all that becomes due. */
    public void advance(Duration time) {
        post("/clock", new ControlApi.Advance(time.toSeconds()));
    }

    public void latency(Duration perRequest) {
        post("", Map.of("latencyMillis", perRequest.toMillis()));
    }

    /** Faults for the same operation apply in the order in which they were added. */
    public void failNext(Operation operation, SandboxFault fault) {
        failNext(operation, fault, Duration.ZERO);
    }

    /** @param delay of a late execution, on the account's clock */
    public void failNext(Operation operation, SandboxFault fault, Duration delay) {
        post("/faults", new Faults.Rule(operation, fault, false, delay.toSeconds()));
    }

    /** Until {@link #release()}. A null operation means all. */
    public void failAlways(@Nullable Operation operation, SandboxFault fault) {
        post("/faults", new Faults.Rule(operation, fault, true, 0));
    }

    /** @param share of requests and callbacks; 0 ends the faults */
    public void failRandomly(long seed, double share) {
        post("", Map.of("seed", seed, "faultShare", share));
    }

    /** Removes all faults except the random ones, and lets held requests continue. */
    public void release() {
        post("/release", Map.of());
    }

    public Books books() {
        return get("/books", Books.class);
    }

    public Traffic traffic() {
        return get("/traffic", Traffic.class);
    }

    private String setting(String name) {
        return get("", JsonNode.class).path(name).asText();
    }

    private void dashboard(Action action, String page, @Nullable Long amount) {
        post("/dashboard", new ControlApi.Dashboard(action, page, amount));
    }

    private void post(String part, Object body) {
        send(path + part, Json.write(body));
    }

    private <T> T get(String part, Class<T> type) {
        return read(send(path + part, null), type);
    }

    private static <T> T read(HttpResponse<String> response, Class<T> type) {
        try {
            return Json.MAPPER.readValue(response.body(), type);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private HttpResponse<String> send(String target, @Nullable String body) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(sandbox.resolve(target)).timeout(TIMEOUT);
        if (body != null) {
            request.POST(HttpRequest.BodyPublishers.ofString(body));
        }
        try {
            HttpResponse<String> response = HTTP.send(request.build(), HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() >= 400) {
                throw new IllegalStateException("The sandbox responded to " + target + " with " + response.statusCode()
                        + ": " + response.body());
            }
            return response;
        } catch (IOException e) {
            throw new UncheckedIOException("The sandbox at " + sandbox + " is unavailable", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted", e);
        }
    }
}
