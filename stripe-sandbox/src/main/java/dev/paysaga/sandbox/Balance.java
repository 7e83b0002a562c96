package dev.paysaga.sandbox;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paysaga.sandbox.Books.Transaction;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The balance transactions of one account, oldest first. Accessed under the account's lock. */
final class Balance {
    private static final long PENDING_SECONDS = 2 * Payment.DAY;
    private static final long DISPUTE_FEE = 1500;
    private static final long FAILURE_FEE = 350;

    private final List<Transaction> transactions = new ArrayList<>();
    private final Map<String, Integer> positions = new HashMap<>();
    private final Map<String, ExchangeRate> rates = new HashMap<>();

    enum Action {
        PAYOUT,
        INSTANT_PAYOUT,
        REVERSE_PAYOUT,
        FEE,
        NETWORK_COST
    }

    /** A change of the balance that belongs to no payment. */
    record Request(Action action, String currency, @Nullable Long amount) {
        Request {
            ApiError.check(action != null && currency != null, "action and currency are required");
            ApiError.check(
                    (action != Action.FEE && action != Action.NETWORK_COST) || amount != null,
                    "A fee needs an amount.");
            ApiError.check(action != Action.REVERSE_PAYOUT || amount == null, "A payout is reversed in full.");
            currency = Amounts.currency(currency);
        }
    }

    /** Ignores a transaction that is already known. */
    void add(Transaction transaction) {
        if (positions.putIfAbsent(transaction.id(), transactions.size()) == null) {
            transactions.add(transaction);
        }
    }

    void set(ExchangeRate rate) {
        rates.put(rate.from(), rate);
    }

    /** A transaction about a payment in this currency, converted if the account settles it in another. */
    Transaction settle(String category, String source, String currency, long amount, long now) {
        ExchangeRate rate = rates.getOrDefault(currency, new ExchangeRate(currency, currency, BigDecimal.ONE));
        boolean converts = !rate.to().equals(currency);
        long settled = converts ? Amounts.convert(amount, rate) : amount;
        long fee = switch (category) {
            case "charge" -> Amounts.fee(settled, rate.to());
            case "dispute" -> DISPUTE_FEE;
            default -> 0;
        };
        return new Transaction(
                newId(),
                category,
                source,
                rate.to(),
                settled,
                fee,
                now,
                converts ? new Books.Converted(amount, rate.rate()) : null);
    }

    /** Takes back the credit of a failed debit. It returns that credit's fee, and has a fee of its own. */
    static Transaction failure(Transaction credit, long now) {
        Books.Converted converted = credit.converted();
        return new Transaction(
                newId(),
                "charge_failure",
                credit.source(),
                credit.currency(),
                -credit.amount(),
                FAILURE_FEE - credit.fee(),
                now,
                converted == null ? null : new Books.Converted(-converted.amount(), converted.rate()));
    }

    /** A later correction of a dispute's withdrawal, in that transaction's currency. It has no exchange rate. */
    static Transaction adjustment(Transaction withdrawal, long amount, long now) {
        return new Transaction(
                newId(),
                "dispute",
                withdrawal.source(),
                withdrawal.currency(),
                amount,
                0,
                now,
                withdrawal.converted() == null ? null : new Books.Converted(0, null));
    }

    private static String newId() {
        return "txn_" + Account.newToken();
    }

    List<Transaction> all() {
        return List.copyOf(transactions);
    }

    Transaction get(String id) {
        return transactions.get(position(id));
    }

    Stream<Transaction> newestFirst(@Nullable String after) {
        return transactions.subList(0, after == null ? transactions.size() : position(after)).reversed().stream();
    }

    private int position(String id) {
        Integer position = positions.get(id);
        if (position == null) {
            throw ApiError.missing(id);
        }
        return position;
    }

    /** A payout may include pending funds, so that it needs no change of the clock. */
    List<Transaction> plan(Request request, long now) {
        String currency = request.currency();
        long total = sum(currency, any -> true);
        long amount = request.amount() == null ? total : request.amount();
        return switch (request.action()) {
            case PAYOUT, INSTANT_PAYOUT -> {
                Amounts.check(amount, total, currency);
                String id = "po_" + Account.newToken();
                var payout = new Transaction(newId(), "payout", id, currency, -amount, 0, now);
                // "Instant Payouts with advance funding": what is not available yet moves out of the pending funds.
                long advance = amount - Math.max(0, sum(currency, pending(now).negate()));
                yield request.action() == Action.PAYOUT || advance <= 0
                        ? List.of(payout)
                        : List.of(
                                new Transaction(newId(), "advance", id, currency, advance, 0, now),
                                new Transaction(newId(), "advance_funding", id, currency, -advance, 0, now),
                                payout);
            }
            case FEE, NETWORK_COST -> {
                Amounts.check(amount, Amounts.MAXIMUM, currency);
                String category = request.action().name().toLowerCase(Locale.ROOT);
                yield List.of(new Transaction(newId(), category, null, currency, -amount, 0, now));
            }
            case REVERSE_PAYOUT -> {
                Transaction payout = latestPayout(currency);
                yield List.of(new Transaction(
                        newId(), "payout_reversal", payout.source(), currency, -payout.amount(), 0, now));
            }
        };
    }

    private Transaction latestPayout(String currency) {
        var seen = new HashSet<@Nullable String>();
        for (Transaction each : transactions.reversed()) {
            if (seen.add(each.source())
                    && each.category().equals("payout")
                    && each.currency().equals(currency)) {
                return each;
            }
        }
        throw ApiError.missing("a payout that is not reversed");
    }

    /** Stripe's balance object. */
    ObjectNode json(long now) {
        ObjectNode json = Json.object().put("object", "balance").put("livemode", false);
        Predicate<Transaction> pending = pending(now);
        Map.of("pending", pending, "available", pending.negate())
                .forEach((name, part) -> json.putArray(name)
                        .addAll(transactions.stream()
                                .map(Transaction::currency)
                                .distinct()
                                .map(currency -> Json.object()
                                        .put("currency", currency.toLowerCase(Locale.ROOT))
                                        .put("amount", sum(currency, part)))
                                .toList()));
        return json;
    }

    private static Predicate<Transaction> pending(long now) {
        return each -> List.of("charge", "advance_funding").contains(each.category())
                && each.created() + PENDING_SECONDS > now;
    }

    private long sum(String currency, Predicate<Transaction> part) {
        return transactions.stream()
                .filter(part.and(each -> each.currency().equals(currency)))
                .mapToLong(Transaction::net)
                .sum();
    }
}
