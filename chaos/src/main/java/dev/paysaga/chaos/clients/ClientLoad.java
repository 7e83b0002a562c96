package dev.paysaga.chaos.clients;

import dev.paysaga.chaos.clients.Promise.Terms;
import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.processes.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Clients that start at a fixed rate, whether or not earlier ones have finished. Each has a task, and retries its requests with the same key
 * until it gets an answer.
 */
public final class ClientLoad {

    private static final int MERCHANTS = 5;

    /** Without faults, most orders are decided within this time. Half of the cancellations are sent during it. */
    private static final int QUICK_MILLIS = 150;

    private static final int SLOW_MILLIS = 3_000;

    /** About as long as a standby lags, so that a failover often falls between two requests of one client. */
    private static final int LONGEST_PAUSE_MILLIS = 15_000;

    private static final int RETRIES = 3;

    private static final int WAIT_SECONDS = 5;

    /**
     * The number of concurrent clients; others wait. Without this limit, all clients of an outage would place orders that time out, and their
     * compensations would delay later orders.
     */
    private static final int CONCURRENT_CLIENTS = 600;

    private static final int PERMIT_TIMEOUT_SECONDS = 240;
    private static final int SERVED_WITHIN_SECONDS = 180;

    /** The number of a refund that exceeds the amount of its order. */
    public static final String TOO_MUCH = "too-much";

    /** The number of a refund to a closed account. */
    public static final String LATE = "late";

    /** Chooses the task of each client. */
    public interface TaskChoice {
        ClientTask choose(long number, Random random);
    }

    private final long seed;
    private final TaskChoice tasks;
    private final OrderRequestPublisher requests;
    private final @Nullable CardClients cards;
    private final List<ShopClient> shops = new ArrayList<>();
    private final Semaphore permits = new Semaphore(CONCURRENT_CLIENTS, true);
    private final ClientOutcomes outcomes;
    private final Promises promises;

    /** @param cards serves every third client; null for wallet orders only */
    public ClientLoad(
            long seed,
            TaskChoice tasks,
            String name,
            Services services,
            OrderRequestPublisher requests,
            Promises promises,
            @Nullable CardClients cards) {
        this.cards = cards;
        this.seed = seed;
        this.tasks = tasks;
        this.requests = requests;
        this.promises = promises;
        this.outcomes = new ClientOutcomes(promises);
        for (int number = 1; number <= MERCHANTS; number++) {
            shops.add(new ShopClient(services, promises, name + "-" + number));
        }
    }

    /** @param forAllTasks false if clients only {@link #follow} flows, which need fewer wallets and products */
    public void prepare(boolean forAllTasks) {
        Concurrently.run(shops.stream()
                .<Runnable>map(shop -> () -> shop.open(forAllTasks))
                .toList());
        if (cards != null) {
            cards.connect(merchants(), seed);
        }
    }

    /** The ids of the merchants whose clients these are. */
    public List<String> merchants() {
        return shops.stream().map(ShopClient::merchantId).toList();
    }

    /** How the clients have ended so far. */
    public ClientOutcomes outcomes() {
        return outcomes;
    }

    /** Starts clients for this time, and returns when all have finished. */
    public void run(int perSecond, Duration duration) {
        long count = perSecond * duration.toSeconds();
        run(perSecond, number -> number < count);
    }

    /**
     * Starts clients, and returns when all have finished.
     *
     * @param more whether to start another client, by the number of those that were started
     */
    public void run(int perSecond, LongPredicate more) {
        long gap = TimeUnit.SECONDS.toNanos(1) / perSecond;
        long start = System.nanoTime();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (long number = 0; more.test(number); number++) {
                Await.nanoTime(start + number * gap);
                long client = number;
                threads.execute(() -> outcomes.run("client " + client, () -> serve(client)));
            }
        }
    }

    /** Starts clients while the action runs, and returns when all have finished. */
    public void runDuring(int perSecond, Runnable action) {
        var over = new AtomicBoolean();
        CompletableFuture<Void> load =
                CompletableFuture.runAsync(() -> run(perSecond, number -> !over.get()), Thread::startVirtualThread);
        try {
            action.run();
        } finally {
            over.set(true);
            load.join();
        }
    }

    /** Waits until so many further clients have finished. */
    public void awaitFurther(long clients) {
        long wanted = outcomes.finished() + clients;
        Await.until("clients are served", SERVED_WITHIN_SECONDS, () -> outcomes.finished() >= wanted);
    }

    /**
     * Runs one client in this thread.
     *
     * @param merchant its index in {@link #merchants}
     */
    public void follow(Flow flow, int merchant, String number, FlowClient.Director director) {
        outcomes.run(
                "client " + number,
                () -> new FlowClient(shops.get(merchant), Objects.requireNonNull(cards), requests, director)
                        .run(flow, number));
    }

    private void serve(long number) throws InterruptedException {
        // Multiplied so that neighbouring seeds and numbers lead to different random values.
        var random = new Random(seed * 0x9E3779B97F4A7C15L + number);
        ShopClient shop = shops.get(random.nextInt(shops.size()));
        if (!permits.tryAcquire(PERMIT_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw new IllegalStateException(
                    "it waited " + PERMIT_TIMEOUT_SECONDS + " s behind " + CONCURRENT_CLIENTS + " active clients");
        }
        try {
            if (cards != null && number % 3 == 0) {
                cards.serve(shop, "o-" + number, random);
            } else {
                run(tasks.choose(number, random), shop, "o-" + number, random);
            }
        } finally {
            permits.release();
        }
    }

    private void run(ClientTask task, ShopClient shop, String number, Random random) throws InterruptedException {
        switch (task) {
            case BUY -> shop.awaitPaid(shop.place(shop.normalOrder(number, random), ShopClient.newKey()));
            case BUY_AND_WAIT -> shop.placeAndWait(shop.normalOrder(number, random), ShopClient.newKey(), WAIT_SECONDS);
            case OUT_OF_STOCK ->
                shop.placeAndWait(shop.orderBeyondStock(number, random), ShopClient.newKey(), WAIT_SECONDS);
            case INSUFFICIENT_FUNDS ->
                shop.placeAndWait(shop.orderWithoutFunds(number, random), ShopClient.newKey(), WAIT_SECONDS);
            case BLOCKED_PAYER ->
                shop.awaitPaid(shop.place(shop.orderOfBlockedPayer(number, random), ShopClient.newKey()));
            case CANCEL -> cancel(shop, shop.normalOrder(number, random), random);
            case REFUND_WHOLE -> refundWhole(shop, shop.normalOrder(number, random), random);
            case REFUND_PARTS -> refundParts(shop, shop.normalOrder(number, random));
            case REFUND_TO_CLOSED_ACCOUNT -> refundToClosedAccount(shop, shop.orderOfNewPayer(number, random));
            case SAME_KEY -> {
                Terms terms = shop.normalOrder(number, random);
                String key = ShopClient.newKey();
                concurrently(3, () -> shop.place(terms, key));
            }
            case OTHER_KEY -> {
                Terms terms = shop.normalOrder(number, random);
                concurrently(2, () -> shop.place(terms, ShopClient.newKey()));
            }
            case OTHER_CONTENT -> {
                Terms terms = shop.normalOrder(number, random);
                shop.place(terms, ShopClient.newKey());
                shop.placeWithOtherContent(terms);
            }
            case BY_KAFKA -> {
                Terms terms = shop.normalOrder(number, random);
                promises.requested(terms.key());
                requests.publish(terms);
                requests.publish(terms);
            }
            case CANCEL_BY_KAFKA -> cancelByKafka(shop, shop.normalOrder(number, random), random);
            case REFUND_BY_KAFKA -> refundByKafka(shop, shop.normalOrder(number, random), random);
            case KEEP_RETRYING -> keepRetrying(shop, shop.normalOrder(number, random), random);
            case OVERSPEND -> {
                for (Terms terms : shop.ordersBeyondFunds(number, 2, random)) {
                    pause(random);
                    shop.place(terms, ShopClient.newKey());
                }
            }
            case DELIVER -> {
                Terms terms = shop.normalOrder(number, random);
                shop.deposit(terms.payer(), "d-" + number, terms.amount());
                shop.deposit(terms.payer(), "d-" + number, terms.amount());
                shop.receive(terms.sku(), "r-" + number, terms.quantity());
            }
        }
    }

    private static void keepRetrying(ShopClient shop, Terms terms, Random random) {
        String key = ShopClient.newKey();
        for (int i = 0; i < RETRIES; i++) {
            shop.place(terms, key);
            pause(random);
        }
        String orderId = shop.place(terms, key);
        if (shop.awaitPaid(orderId)) {
            shop.refund(orderId, "retried", terms.amount() / 3, terms.sku(), 0);
            pause(random);
            shop.refund(orderId, "retried", terms.amount() / 3, terms.sku(), 0);
        }
    }

    private static void pause(Random random) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(random.nextInt(LONGEST_PAUSE_MILLIS)));
    }

    private static void cancel(ShopClient shop, Terms terms, Random random) {
        String orderId = shop.place(terms, ShopClient.newKey());
        pauseBeforeCanceling(random);
        shop.cancel(orderId);
    }

    private static void pauseBeforeCanceling(Random random) {
        int millis = random.nextInt(random.nextBoolean() ? QUICK_MILLIS : SLOW_MILLIS);
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    private void cancelByKafka(ShopClient shop, Terms terms, Random random) throws InterruptedException {
        String orderId = shop.place(terms, ShopClient.newKey());
        pauseBeforeCanceling(random);
        requests.cancel(orderId, terms);
        if (random.nextBoolean()) {
            shop.cancel(orderId);
        }
    }

    private void refundByKafka(ShopClient shop, Terms terms, Random random) throws InterruptedException {
        String orderId = shop.place(terms, ShopClient.newKey());
        if (shop.awaitPaid(orderId)) {
            long amount = random.nextBoolean() ? terms.amount() : terms.amount() / 3;
            requests.refund(orderId, terms, "by-kafka", amount, terms.quantity());
            if (random.nextBoolean()) {
                shop.refund(orderId, "by-kafka", amount, terms.sku(), terms.quantity());
            }
        }
    }

    private static void refundWhole(ShopClient shop, Terms terms, Random random) {
        String orderId = shop.place(terms, ShopClient.newKey());
        if (shop.awaitPaid(orderId)) {
            shop.refund(orderId, "all", terms.amount(), terms.sku(), random.nextBoolean() ? terms.quantity() : 0);
        }
    }

    private static void refundParts(ShopClient shop, Terms terms) {
        String orderId = shop.place(terms, ShopClient.newKey());
        if (shop.awaitPaid(orderId)) {
            long part = terms.amount() / 3;
            Concurrently.run(List.of(
                    () -> shop.refund(orderId, "part-1", part, terms.sku(), 1),
                    () -> shop.refund(orderId, "part-2", part, terms.sku(), 0)));
            shop.refund(orderId, TOO_MUCH, terms.amount(), terms.sku(), 0);
        }
    }

    private static void refundToClosedAccount(ShopClient shop, Terms terms) {
        String orderId = shop.place(terms, ShopClient.newKey());
        if (shop.awaitPaid(orderId) && shop.close(terms.payer())) {
            shop.refund(orderId, LATE, terms.amount(), terms.sku(), 1);
        }
    }

    private static void concurrently(int times, Runnable action) {
        Concurrently.run(Collections.nCopies(times, action));
    }
}
