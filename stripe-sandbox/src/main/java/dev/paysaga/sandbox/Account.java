package dev.paysaga.sandbox;

import static java.util.Objects.requireNonNull;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SequencedMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The stored state and the clock of one account. Payments, events and stored results are accessed in {@link #transact}. */
final class Account {
    static final int TOKEN_LENGTH = 16;

    final String token;
    final Faults faults = new Faults();
    final RateLimits limits = new RateLimits();
    final Balance balance = new Balance();
    final Callbacks callbacks;

    private final Consumer<Commit> journal;
    private final SequencedMap<String, Payment> payments = new LinkedHashMap<>();
    private final LinkedHashMap<String, StoredResult> results = new LinkedHashMap<>();
    private final List<Event> events = new ArrayList<>();
    private final Queue<Timer> timers = new PriorityQueue<>(Comparator.comparingLong(Timer::due));
    private final List<Change> changes = new ArrayList<>();
    private @Nullable StoredResult result;
    private volatile Settings settings;

    /** What one request changed: its effect and its stored result survive a kill together or not at all. */
    record Commit(
            String account,
            @Nullable Settings settings,
            List<Change> changes,
            @Nullable StoredResult result,
            Books.@Nullable Transaction transaction,
            @Nullable ExchangeRate rate) {
        Commit(String account, Settings settings) {
            this(account, settings, List.of(), null, null, null);
        }
    }

    /** @param objectId the refund, dispute or review that the events are about */
    record Change(Payment payment, long at, @Nullable String objectId, List<String> eventTypes) {}

    record StoredResult(String key, String fingerprint, long at, int status, String body) {}

    record Event(int number, String type, Change change) {}

    private record Timer(long due, Runnable action) {}

    Account(String token, Settings settings, Consumer<Commit> journal, CallbackSender sender) {
        this.token = token;
        this.settings = settings;
        this.journal = journal;
        this.callbacks = new Callbacks(this, sender);
        faults.seed(settings.seed());
    }

    static String newToken() {
        return HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
    }

    String id() {
        return "acct_" + token;
    }

    Settings settings() {
        return settings;
    }

    synchronized void configure(UnaryOperator<Settings> change) {
        var commit = new Commit(token, change.apply(settings));
        journal.accept(commit);
        apply(commit);
        runTimers();
    }

    synchronized Books.Transaction changeBalance(Balance.Request request) {
        runTimers();
        List<Books.Transaction> transactions = balance.plan(request, now());
        for (Books.Transaction transaction : transactions) {
            var commit = new Commit(token, null, List.of(), null, transaction, null);
            journal.accept(commit);
            apply(commit);
        }
        return transactions.getLast();
    }

    synchronized ExchangeRate convert(ExchangeRate rate) {
        runTimers();
        var commit = new Commit(token, null, List.of(), null, null, rate);
        journal.accept(commit);
        apply(commit);
        return rate;
    }

    /** Epoch seconds on this account's clock. */
    long now() {
        return Instant.now().getEpochSecond() + settings.clockOffsetSeconds();
    }

    synchronized <T> T transact(Supplier<T> work) {
        runTimers();
        return commit(work);
    }

    synchronized void runTimers() {
        while (!timers.isEmpty() && timers.element().due() <= now()) {
            Timer timer = timers.remove();
            commit(() -> {
                timer.action().run();
                return timer;
            });
        }
    }

    private <T> T commit(Supplier<T> work) {
        try {
            T value = work.get();
            if (!changes.isEmpty() || result != null) {
                var commit = new Commit(token, null, List.copyOf(changes), result, null, null);
                journal.accept(commit);
                int known = events.size();
                apply(commit);
                events.subList(known, events.size()).forEach(callbacks::publish);
            }
            return value;
        } finally {
            changes.clear();
            result = null;
        }
    }

    synchronized void apply(Commit commit) {
        if (commit.settings() != null) {
            if (commit.settings().seed() != settings.seed()) {
                faults.seed(commit.settings().seed());
            }
            settings = commit.settings();
        }
        commit.changes().forEach(this::apply);
        if (commit.transaction() != null) {
            balance.add(commit.transaction());
        }
        if (commit.rate() != null) {
            balance.set(commit.rate());
        }
        if (commit.result() != null) {
            results.putLast(commit.result().key(), commit.result());
        }
    }

    private void apply(Change change) {
        Payment payment = change.payment();
        String key = payment.terms().token();
        Payment before = payments.put(key, payment);
        payment.transactions().forEach(balance::add);
        if (payment.due() != Payment.NEVER && (before == null || before.due() != payment.due())) {
            timers.add(new Timer(payment.due(), () -> new Lifecycle(this).passTime(requireNonNull(payments.get(key)))));
        }
        change.eventTypes().forEach(type -> events.add(new Event(events.size(), type, change)));
    }

    /** Runs the action in a transaction of its own. A restart forgets it. */
    synchronized void after(long seconds, Runnable action) {
        timers.add(new Timer(now() + seconds, action));
    }

    Payment save(Payment payment, @Nullable String objectId, List<String> eventTypes) {
        changes.add(new Change(payment, now(), objectId, eventTypes));
        return payment;
    }

    void store(String key, String fingerprint, Response response) {
        result = new StoredResult(key, fingerprint, now(), response.status(), response.body());
    }

    /** Keys are forgotten after 24 hours, which is the earliest that Stripe does. */
    @Nullable
    StoredResult stored(String key) {
        while (!results.isEmpty() && results.firstEntry().getValue().at() + Payment.DAY <= now()) {
            results.pollFirstEntry();
        }
        return results.get(key);
    }

    Stream<Payment> newestFirst() {
        return payments.sequencedValues().reversed().stream();
    }

    Payment session(String id) {
        return find(id, payment -> payment.sessionId().equals(id));
    }

    Payment intent(String id) {
        return find(
                id, payment -> payment.attempt() != null && payment.intentId().equals(id));
    }

    /** Only a payment's latest review is kept. */
    Payment review(String id) {
        return find(
                id,
                payment -> payment.review() instanceof Payment.Review review
                        && review.id().equals(id));
    }

    private Payment find(String id, Predicate<Payment> matches) {
        return Optional.ofNullable(payments.get(id.substring(id.lastIndexOf('_') + 1)))
                .filter(matches)
                .orElseThrow(() -> ApiError.missing(id));
    }

    /** Oldest first; an event's number is its index. */
    List<Event> events() {
        return Collections.unmodifiableList(events);
    }

    Books books() {
        return transact(() -> new Books(
                payments.values().stream().map(Payment::entry).toList(),
                balance.all(),
                payments.values().stream().flatMap(Payment::refundEntries).toList()));
    }
}
