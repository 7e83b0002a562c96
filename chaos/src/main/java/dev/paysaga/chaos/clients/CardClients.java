package dev.paysaga.chaos.clients;

import dev.paysaga.cli.client.SandboxConnection;
import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.sandbox.SandboxAccount;
import dev.paysaga.sandbox.TestCard;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;

/** The card orders of a run, and their merchants' accounts at the sandbox. */
public final class CardClients {

    /** Longer than the sandbox keeps a refund pending or delays a request. */
    private static final Duration PROVIDER_DELAYS = Duration.ofMinutes(2);

    /** One in so many clients makes several attempts with one reference. */
    private static final int ONE_BASKET_IN = 8;

    /**
     * What a client asked for. If the provider did more, ledger and provider could agree and still be wrong.
     *
     * @param page the session id of the page that the payer was sent to
     * @param capture minor units to capture
     */
    public record Intent(String page, long capture, Returns returns) {}

    private final PaymentSystem system;
    private final Services services;
    private final double faultShare;
    private final Map<String, SandboxConnection> connections = new LinkedHashMap<>();
    private final Map<String, Intent> intents = new ConcurrentHashMap<>();

    /** @param faultShare of the provider's requests and callbacks, from 0 to 1 */
    public CardClients(PaymentSystem system, Services services, double faultShare) {
        this.system = system;
        this.services = services;
        this.faultShare = faultShare;
    }

    void connect(List<String> merchants, long seed) {
        var seeds = new Random(seed);
        for (String merchant : merchants) {
            SandboxConnection connection = SandboxConnection.connect(system, merchant);
            connection.account().failRandomly(seeds.nextLong(), faultShare);
            connection.account().slowRefunds(true);
            connections.put(merchant, connection);
        }
    }

    void serve(ShopClient shop, String number, Random random) {
        SandboxAccount provider =
                Objects.requireNonNull(connections.get(shop.merchantId())).account();
        if (random.nextInt(ONE_BASKET_IN) == 0) {
            new BasketClient(shop, provider, intents, number).run(random);
        } else {
            new CardClient(shop, provider, services, intents, number, random).run();
        }
    }

    void pay(ShopClient shop, String orderId, Intent intent) {
        intents.put(orderId, intent);
        Objects.requireNonNull(connections.get(shop.merchantId())).account().pay(intent.page(), TestCard.PAYS);
    }

    /** Ends the provider's faults, and lets it finish its pending work. */
    public void endFaults() {
        for (SandboxConnection connection : connections.values()) {
            connection.account().failRandomly(0, 0);
            connection.account().advance(PROVIDER_DELAYS);
        }
    }

    /** Submitting a secret makes account-service list the provider's changes now instead of within 15 minutes. */
    public void listChanges() {
        connections.forEach((merchant, connection) -> services.post(
                "account",
                "/v1/provider-accounts/" + connection.providerAccountId() + "/secrets",
                Services.json(Map.of("webhookSecret", connection.account().webhookSecret())),
                services.merchant(merchant).token()));
    }

    /** Cancels an order whose client has left. */
    public void cancel(String merchant, String orderId) {
        services.post(
                "order",
                "/v1/orders/" + orderId + "/cancel",
                "{}",
                services.merchant(merchant).token());
    }

    /** Answers the REFUND_UNCLEAR work orders of an order whose client has left. */
    public void answerQuestions(String orderId) {
        if (intents.get(orderId) instanceof Intent intent) {
            new CardOperator(services, orderId, intent.returns()).answerQuestions();
        }
    }

    /** By merchant. */
    public Map<String, SandboxConnection> connections() {
        return Collections.unmodifiableMap(connections);
    }

    public List<SandboxAccount> accounts() {
        return connections.values().stream().map(SandboxConnection::account).toList();
    }

    /** By order id. */
    public Map<String, Intent> intents() {
        return Map.copyOf(intents);
    }
}
