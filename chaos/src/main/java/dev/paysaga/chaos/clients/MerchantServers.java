package dev.paysaga.chaos.clients;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.hooks.WebhookReceiver;
import dev.paysaga.cli.hooks.WebhookReceiver.Received;
import dev.paysaga.cli.processes.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Servers of merchants, which receive webhooks. Some webhooks they answer badly or too late when they first come, and they refuse
 * those whose signature or time is wrong.
 */
public final class MerchantServers implements AutoCloseable {

    private static final String NOTIFICATION = "notification";
    private static final String ENDPOINT = "chaos";

    private static final int ACCEPTED = 204;
    private static final int REFUSED = 400;
    private static final int BROKEN = 500;

    /** Makes the endpoint pause. */
    private static final int OVERLOADED = 503;

    /** Longer than an attempt may take. */
    private static final Duration TOO_LATE = Duration.ofSeconds(17);

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    /** Merchants ask for webhooks that would come later than this. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Services services;
    private final Map<String, WebhookReceiver> receivers = new LinkedHashMap<>();
    private final Map<String, Arrival> arrivals = new LinkedHashMap<>();

    /**
     * A webhook when it first came.
     *
     * @param subject the refund, capture or state of a dispute that it is about; empty for the order as a whole
     */
    public record Arrival(String id, String type, String orderId, String subject) {}

    public MerchantServers(Services services) {
        this.services = services;
    }

    /** Registers an endpoint for each of these merchants. */
    public void open(List<String> merchants) {
        merchants.forEach(merchant -> receivers.put(
                merchant, new WebhookReceiver(services, merchant, ENDPOINT, 0, this::answer, webhook -> {})));
    }

    /** What has come, in the order in which it first came. */
    public List<Arrival> arrivals() {
        synchronized (arrivals) {
            return new ArrayList<>(arrivals.values());
        }
    }

    /**
     * Waits until no webhook is on its way. Those that would come much later are asked for now.
     *
     * @return how many are left when the time is over
     */
    public long await(Duration atMost) {
        return Await.poll(
                atMost,
                CHECK_INTERVAL,
                () -> receivers.keySet().stream().mapToLong(this::hasten).sum(),
                left -> left == 0);
    }

    private long hasten(String merchant) {
        String token = services.token(merchant, List.of("notifications:write"));
        JsonNode waiting = services.get(NOTIFICATION, "/v1/webhook-deliveries?status=PENDING&limit=200", token)
                .body()
                .path("deliveries");
        Instant latest = Instant.now().plus(PATIENCE);
        for (JsonNode delivery : waiting) {
            if (Instant.parse(delivery.path("nextAttemptAt").asText()).isAfter(latest)) {
                String path =
                        "/v1/webhook-deliveries/" + delivery.path("deliveryId").asText() + "/replay";
                services.post(NOTIFICATION, path, "{}", token);
            }
        }
        return waiting.size();
    }

    private int answer(Received webhook) throws InterruptedException {
        if (webhook.problem() != null) {
            return REFUSED;
        }
        return isNew(webhook) ? firstAnswer(webhook.id().hashCode()) : ACCEPTED;
    }

    private boolean isNew(Received webhook) {
        Arrival arrival = arrival(webhook);
        synchronized (arrivals) {
            return arrivals.putIfAbsent(webhook.id(), arrival) == null;
        }
    }

    private static Arrival arrival(Received webhook) {
        try {
            JsonNode body = JSON.readTree(webhook.body());
            return new Arrival(
                    webhook.id(),
                    body.path("type").asText(),
                    body.at("/data/orderId").asText(),
                    Stream.of("refundNo", "captureNo", "disputeId", "disputeStatus", "withdrawn")
                            .map(member -> body.path("data").path(member).asText(""))
                            .collect(Collectors.joining()));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a signed webhook is no JSON: " + webhook.body(), e);
        }
    }

    private static int firstAnswer(int random) throws InterruptedException {
        if (Math.floorMod(random, 500) == 0) {
            return OVERLOADED;
        }
        if (Math.floorMod(random, 100) == 1) {
            TimeUnit.NANOSECONDS.sleep(TOO_LATE.toNanos());
        }
        return Math.floorMod(random, 25) == 2 ? BROKEN : ACCEPTED;
    }

    @Override
    public void close() {
        receivers.values().forEach(WebhookReceiver::close);
    }
}
