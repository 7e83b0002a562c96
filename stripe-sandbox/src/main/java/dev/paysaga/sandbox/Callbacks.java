package dev.paysaga.sandbox;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

/** Delivers the events of one account to its callback URL and webhook endpoints. A retry goes to all of them. */
final class Callbacks {
    private static final CallbackMode[] FAULTS = {
        CallbackMode.LOST, CallbackMode.TRIPLED, CallbackMode.HELD, CallbackMode.OLD_VERSION
    };
    private static final UnaryOperator<ObjectNode> SNAPSHOT = UnaryOperator.identity();
    private static final int ATTEMPTS = 40;
    private static final long LONGEST_PAUSE_SECONDS = 8;
    private static final long RETRY_WINDOW_SECONDS = ATTEMPTS * LONGEST_PAUSE_SECONDS;

    private final Account account;
    private final CallbackSender sender;
    private final List<Account.Event> held = new ArrayList<>();
    private final Semaphore connections = new Semaphore(8);
    private final AtomicInteger pending = new AtomicInteger();

    Callbacks(Account account, CallbackSender sender) {
        this.account = account;
        this.sender = sender;
    }

    synchronized void publish(Account.Event event) {
        Settings settings = account.settings();
        if (settings.callbackUrl() == null && settings.endpoints().isEmpty()) {
            return;
        }
        if (settings.callbacks() == CallbackMode.HELD) {
            held.add(event);
            return;
        }
        switch (requireNonNullElse(account.faults.pick(FAULTS, settings.faultShare()), settings.callbacks())) {
            case NORMAL -> deliver(List.of(event), 0, SNAPSHOT);
            case OLD_VERSION -> deliver(List.of(event), 0, StripeJson::inOldVersion);
            case THIN -> deliver(List.of(event), 0, Callbacks::thin);
            case HELD -> deliver(List.of(event), account.faults.randomDelaySeconds(), SNAPSHOT);
            case TRIPLED -> Collections.nCopies(3, event).forEach(copy -> deliver(List.of(copy), 0, SNAPSHOT));
            case LOST -> {}
        }
    }

    synchronized void releaseUnlessHeld() {
        if (account.settings().callbacks() != CallbackMode.HELD && !held.isEmpty()) {
            deliver(List.copyOf(held.reversed()), 0, SNAPSHOT);
            held.clear();
        }
    }

    /** Deliveries are not journaled, so a restart repeats those that may have been pending. */
    void repeatRecent() {
        long since = account.now() - RETRY_WINDOW_SECONDS;
        account.transact(() -> account.events().reversed().stream()
                        .takeWhile(event -> event.change().at() >= since)
                        .toList())
                .forEach(this::publish);
    }

    int pending() {
        return pending.get();
    }

    private void deliver(List<Account.Event> events, long delaySeconds, UnaryOperator<ObjectNode> shape) {
        pending.addAndGet(events.size());
        sender.inBackground(() -> {
            try {
                TimeUnit.SECONDS.sleep(delaySeconds);
                for (Account.Event event : events) {
                    for (int attempt = 0; attempt < ATTEMPTS && !send(event, shape); attempt++) {
                        TimeUnit.SECONDS.sleep(Math.min(1L << attempt, LONGEST_PAUSE_SECONDS));
                    }
                }
            } catch (InterruptedException closing) {
                Thread.currentThread().interrupt();
            } finally {
                pending.addAndGet(-events.size());
            }
        });
    }

    private boolean send(Account.Event event, UnaryOperator<ObjectNode> shape) throws InterruptedException {
        connections.acquire();
        try {
            Settings settings = account.settings();
            String body = Json.write(shape.apply(StripeJson.event(account, event)));
            boolean delivered = settings.callbackUrl() == null
                    || sender.post(settings.callbackUrl(), settings.webhookSecret(), body);
            for (WebhookEndpoint endpoint : settings.endpoints()) {
                delivered &= !endpoint.takes(event.type()) || sender.post(endpoint.url(), endpoint.secret(), body);
            }
            return delivered;
        } finally {
            connections.release();
        }
    }

    /** A thin event has another id than the snapshot event about the same change. */
    private static ObjectNode thin(ObjectNode event) {
        ObjectNode subject = event.withObject("/data/object");
        ObjectNode json = Json.object()
                .put("id", event.path("id").asText().replace("evt_", "evt_test_"))
                .put("object", "v2.core.event")
                .put("type", "v1." + event.path("type").asText())
                .put("livemode", false)
                .put(
                        "created",
                        Instant.ofEpochSecond(event.path("created").asLong()).toString());
        json.putObject("related_object")
                .put("id", subject.path("id").asText())
                .put("type", subject.path("object").asText());
        return json;
    }
}
