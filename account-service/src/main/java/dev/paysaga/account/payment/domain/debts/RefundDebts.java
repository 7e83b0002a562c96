package dev.paysaga.account.payment.domain.debts;

import static dev.paysaga.account.payment.domain.debts.RefundPurpose.sum;

import dev.paysaga.account.ledger.domain.Reasons;
import dev.paysaga.account.payment.domain.debts.RefundPurpose.Basis;
import dev.paysaga.account.payment.domain.debts.RefundState.Money;
import dev.paysaga.account.payment.domain.debts.RefundState.Request;
import dev.paysaga.events.PaymentBalance;
import dev.paysaga.events.RefundFacts;
import dev.paysaga.events.RefundRequested;
import dev.paysaga.saga.ImpossibleTransition;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rules for the failed refunds of a paid card order. Pure and immutable; refund-debts.csv is their table, and docs/reference/refund-rules.md
 * gives the reasons.
 *
 * <ol>
 *   <li><b>Debt.</b> A failed refund owes its new return. Replacements that have not failed, payments elsewhere and waivers make it good.
 *   <li><b>Once.</b> A replacement for more than is open is not sent.
 *   <li><b>Rest.</b> An unstated refund of all the rest replaces all debts, if they are wholly open.
 *   <li><b>Guess.</b> Any other unstated refund after a failure is unclear, and only guessed at.
 *   <li><b>Ask.</b> Staff answer for each unclear refund. Until then, no stated replacement is sent.
 * </ol>
 */
public final class RefundDebts {

    private final PaymentBalance balance;
    private final Map<String, RefundState> refunds = new LinkedHashMap<>();
    private final Map<String, RefundPurpose> purposes = new LinkedHashMap<>();

    /** By refund: what the refunds that have not failed repeat of it. */
    private final Map<String, Long> madeGood = new HashMap<>();

    /** @param known during a recovery, it can have refunds that the payment still lacks. They do not count yet */
    public RefundDebts(PaymentBalance balance, Collection<RefundState> states, Collection<RefundPurpose> known) {
        this.balance = balance;
        states.forEach(refund -> refunds.put(refund.refundNo(), refund));
        known.forEach(purpose -> purposes.put(purpose.refundNo(), purpose));
        all().filter(purpose -> !hasFailed(purpose))
                .forEach(purpose ->
                        purpose.replaces().forEach((refundNo, part) -> madeGood.merge(refundNo, part, Long::sum)));
    }

    public List<RefundPurpose> purposes() {
        return List.copyOf(purposes.values());
    }

    /** @return null for an unknown refund, and for those of a wallet or of a canceled order */
    public @Nullable RefundPurpose purpose(String refundNo) {
        return purposes.get(refundNo);
    }

    // ---- rule 1: debt ----

    /** What the payer still lacks, by failed refund, oldest first. A chargeback or an excess for another return reduces it. */
    public Map<String, Long> owed() {
        return spread(balance.canceled() ? 0 : balance.unsettled());
    }

    private Map<String, Long> spread(long total) {
        var parts = new LinkedHashMap<String, Long>();
        long left = total;
        for (RefundPurpose debt : debts().toList()) {
            long part = Math.min(left, open(debt));
            if (part > 0) {
                parts.put(debt.refundNo(), part);
                left -= part;
            }
        }
        return parts;
    }

    /** Whether a failed refund has ever left a debt or a question. */
    public boolean hasHistory() {
        return !balance.canceled()
                && all().filter(purpose -> hasFailed(purpose) && !isVoid(purpose))
                        .anyMatch(failed -> failed.newReturn() > 0 || failed.basis() == Basis.GUESSED);
    }

    /** As in {@link PaymentBalance}. */
    public long promised() {
        return hasHistory() ? granted() : 0;
    }

    /** As in {@link PaymentBalance}. A request that the provider does not show yet has paid nothing, and may still be withheld. */
    public long unintended() {
        long paid = all().map(this::refund)
                .filter(refund -> refund.money() == Money.LEAVING)
                .mapToLong(RefundState::amount)
                .sum();
        return hasHistory() ? Math.max(0, paid - granted()) : 0;
    }

    /** All new returns less waivers. */
    long granted() {
        return all().mapToLong(purpose -> own(purpose) - purpose.waived()).sum();
    }

    /** Negative if the debt was made good more than once. */
    long open(RefundPurpose debt) {
        return own(debt) - debt.waived() - madeGood.getOrDefault(debt.refundNo(), 0L);
    }

    public Stream<RefundPurpose> debts() {
        return all().filter(purpose -> hasFailed(purpose) && own(purpose) > 0);
    }

    private long own(RefundPurpose purpose) {
        return isVoid(purpose) ? 0 : purpose.newReturn();
    }

    /** Whether it failed without a debt: it exceeded the payment, or money had gone back that its caller did not know of. */
    boolean isVoid(RefundPurpose purpose) {
        String reason = refund(purpose).reason();
        return purpose.basis() == Basis.UNTRACKED
                || Reasons.REFUND_EXCEEDS_CAPTURED.equals(reason)
                || Reasons.REFUNDED_ELSEWHERE.equals(reason) && !purpose.withheld();
    }

    /** @param refundNo the failed refund that staff write off; null for all */
    public RefundDebts waived(@Nullable String refundNo) {
        // Returns beyond the payment would become owed in place of the waived ones.
        long beyondPayment = Math.max(0, granted() - balance.taken());
        Map<String, Long> parts = refundNo == null ? spread(balance.unsettled() + beyondPayment) : owedFor(refundNo);
        return with(parts.entrySet().stream().map(part -> known(part.getKey()).waiving(part.getValue())));
    }

    /** @param refundNo the failed refund that staff pay; null for all */
    public RefundDebts paidElsewhere(String number, @Nullable String refundNo) {
        Map<String, Long> parts = refundNo == null ? owed() : owedFor(refundNo);
        long amount = refundNo == null ? balance.unsettled() : sum(parts);
        return with(Stream.of(RefundPurpose.of(number, amount, parts, Basis.STATED, true)));
    }

    private Map<String, Long> owedFor(String refundNo) {
        Map<String, Long> owed = owed();
        if (!(owed.get(refundNo) instanceof Long part)) {
            throw new ImpossibleTransition(
                    "a payment that owes only the refunds " + owed.keySet(), "refund " + refundNo);
        }
        return Map.of(refundNo, part);
    }

    // ---- rule 2: once ----

    /** Whether others have made good what this pending refund is meant for. */
    public boolean isMadeGood(String refundNo) {
        return purposes.get(refundNo) instanceof RefundPurpose purpose
                && (madeGood.getOrDefault(refundNo, 0L) > 0
                        || purpose.replaces().keySet().stream().anyMatch(this::isOverpaid));
    }

    private boolean isOverpaid(String refundNo) {
        return !(purposes.get(refundNo) instanceof RefundPurpose debt
                && refunds.containsKey(refundNo)
                && hasFailed(debt)
                && open(debt) >= 0);
    }

    public RefundDebts withheld(String refundNo) {
        return with(Stream.of(known(refundNo).asWithheld()));
    }

    public RefundDebts without(Collection<String> refundNos) {
        return new RefundDebts(
                balance,
                states(),
                purposes.values().stream()
                        .filter(purpose -> !refundNos.contains(purpose.refundNo()))
                        .toList());
    }

    // ---- rules 3 and 4: the purpose of a new refund ----

    public RefundDebts requested(RefundRequested event) {
        String refundNo = event.getRefundNo();
        long amount = event.getAmount();
        boolean byStaff = Boolean.TRUE.equals(event.getByOperator());
        if (isRestored(refundNo, amount)) {
            return this;
        }
        if (event.getReplaces() instanceof Map<String, Long> stated
                && !(stated.isEmpty() && mayRepeatDashboard(amount))) {
            if (stated.values().stream().anyMatch(part -> part < 1 || part > amount) || sum(stated) > amount) {
                throw new ImpossibleTransition("a refund whose parts exceed its amount, or are below 1", event);
            }
            return with(Stream.of(RefundPurpose.of(refundNo, amount, origins(stated), Basis.STATED, byStaff)));
        }
        return unstated(refundNo, amount, byStaff);
    }

    /**
     * Adds a refund that only the provider knows. One that a restore has lost may be an operator's, so it counts as made by staff.
     *
     * @param twin the failed refund that is this one under another number, such as a request that was given up; null if there is none
     */
    public RefundDebts found(String refundNo, long amount, @Nullable String twin) {
        if (isRestored(refundNo, amount)) {
            return this;
        }
        if (twin != null && purposes.get(twin) instanceof RefundPurpose same) {
            Map<String, Long> replaces = origins(Map.of(twin, amount));
            return with(Stream.of(RefundPurpose.of(refundNo, amount, replaces, Basis.STATED, same.byStaff())));
        }
        return unstated(refundNo, amount, true);
    }

    /** A caller need not know that staff have tried the same return in the dashboard, so its "new return" is not trusted then. */
    private boolean mayRepeatDashboard(long amount) {
        RefundDebts certain =
                without(payingOnAGuess().map(RefundPurpose::refundNo).toList());
        return debts().anyMatch(
                        debt -> request(debt) == Request.NONE && own(debt) == amount && certain.open(debt) >= amount);
    }

    private Stream<RefundPurpose> payingOnAGuess() {
        return all().filter(purpose -> !hasFailed(purpose) && purpose.unclear() == purpose.amount());
    }

    /** A published purpose stands. */
    private boolean isRestored(String refundNo, long amount) {
        return purposes.get(refundNo) instanceof RefundPurpose published && published.amount() == amount;
    }

    /** The provider has refused a request, or staff have given it up. A dashboard refund that overtook it may be meant for the same return. */
    public RefundDebts afterRefusal(String failed) {
        return reconsider(failed, purpose -> isAfter(purpose.refundNo(), failed) && request(purpose) == Request.NONE);
    }

    /**
     * Staff have given up a request that would have failed without a debt, had it been certainly unsent. It may repeat a refund that its
     * sender did not see. Call it after {@link #afterRefusal}, which covers those that overtook it.
     */
    public RefundDebts afterAbandonedExcess(String failed) {
        boolean mayRepeat = all().filter(other -> !other.refundNo().equals(failed) && !isVoid(other))
                .anyMatch(other -> isAfter(failed, other.refundNo()) || other.unclear() == 0 && other.newReturn() > 0);
        return with(debts().filter(debt -> mayRepeat && debt.refundNo().equals(failed) && debt.basis() != Basis.GUESSED)
                .map(RefundPurpose::asUnclear));
    }

    /** Staff see a failure at the provider before Paysaga does, so an open request may be their retry, or repeat their dashboard refund. */
    public RefundDebts afterFailureAtProvider(String failed) {
        boolean inDashboard = purposes.get(failed) instanceof RefundPurpose debt && request(debt) == Request.NONE;
        return reconsider(failed, purpose -> switch (request(purpose)) {
            case UNSENT -> inDashboard || purpose.basis() == Basis.ASSUMED;
            case SENT -> inDashboard;
            case NONE, ENDED -> false;
        });
    }

    private RefundDebts reconsider(String failed, Predicate<RefundPurpose> mayRepeat) {
        if (debts().noneMatch(debt -> debt.refundNo().equals(failed))) {
            return this;
        }
        RefundDebts next = this;
        for (RefundPurpose purpose : all().toList()) {
            // Also after an answer, which did not concern this failure.
            boolean takenForNew = purpose.unclear() == 0 && purpose.replaces().isEmpty();
            if (takenForNew && purpose.waived() == 0 && !isVoid(purpose) && mayRepeat.test(purpose)) {
                boolean mayBeRest = purpose.basis() != Basis.GUESSED && isNewest(purpose);
                next = next.unstated(purpose.refundNo(), purpose.amount(), purpose.byStaff(), mayBeRest);
            }
        }
        return next;
    }

    private boolean isNewest(RefundPurpose purpose) {
        return all().noneMatch(other -> !hasFailed(other) && isAfter(other.refundNo(), purpose.refundNo()));
    }

    private RefundDebts unstated(String refundNo, long amount, boolean byStaff) {
        return unstated(refundNo, amount, byStaff, true);
    }

    private RefundDebts unstated(String refundNo, long amount, boolean byStaff, boolean mayBeRest) {
        RefundDebts others = without(List.of(refundNo));
        boolean certain = !others.hasHistory() || mayBeRest && others.isAllTheRest(amount);
        Map<String, Long> replaces = certain ? others.spread(amount) : others.guess(amount, byStaff, false);
        return others.with(Stream.of(
                RefundPurpose.of(refundNo, amount, replaces, certain ? Basis.ASSUMED : Basis.GUESSED, byStaff)));
    }

    /**
     * Guesses again for a request that is about to be sent, since the inquiry may have shown other refunds and failures.
     *
     * @param informed whether its alreadyReturned covers all money that has gone back. That says nothing about waivers
     * @param unsent the refunds that cannot reach the payer before it
     */
    public RefundDebts beforeSending(String refundNo, boolean informed, Collection<String> unsent) {
        RefundDebts others = without(unsent).without(List.of(refundNo)).withOpenDebtsTaken();
        RefundDebts next = with(others.all());
        if (!(purposes.get(refundNo) instanceof RefundPurpose purpose) || purpose.unclear() < purpose.amount()) {
            return next;
        }
        Map<String, Long> guess = others.guess(purpose.amount(), purpose.byStaff(), informed);
        return next.with(Stream.of(purpose.replacing(guess, purpose.unclear())));
    }

    /** A refund that was guessed to be a duplicate may instead have paid a debt that is open now. */
    private RefundDebts withOpenDebtsTaken() {
        RefundDebts next = this;
        for (RefundPurpose paid : payingOnAGuess().toList()) {
            if (!next.isMadeGood(paid.refundNo())) {
                continue;
            }
            Map<String, Long> guess = next.guess(paid.amount(), true, false);
            RefundDebts moved = next.with(Stream.of(paid.replacing(guess, paid.unclear())));
            if (!guess.isEmpty() && !moved.isMadeGood(paid.refundNo())) {
                next = moved;
            }
        }
        return next;
    }

    private boolean isAllTheRest(long amount) {
        return amount == balance.taken() - returning()
                && question() == null
                && debts().allMatch(debt -> open(debt) == own(debt));
    }

    private Map<String, Long> guess(long amount, boolean byStaff, boolean informed) {
        List<RefundPurpose> equal = debts().filter(debt -> own(debt) == amount).toList();
        List<RefundPurpose> open =
                equal.stream().filter(debt -> open(debt) >= amount).toList();
        Stream<RefundPurpose> repeated = equal.stream()
                .filter(debt -> !open.contains(debt))
                .filter(debt -> debt.waived() > 0 || !informed && (byStaff || staffMayHavePaid(debt)));
        // The debt of an unclear refund is only a guess itself, so it comes last.
        return Stream.of(open.stream().filter(debt -> debt.unclear() == 0), repeated, open.stream())
                .flatMap(candidates -> candidates)
                .findFirst()
                .map(debt -> Map.of(debt.refundNo(), amount))
                .orElse(Map.of());
    }

    /** A program knows of its own retries, so its next refund is a new return. It does not know what others have done. */
    private boolean staffMayHavePaid(RefundPurpose debt) {
        return all().filter(other -> !hasFailed(other) && !other.isUnstatedByProgram())
                .anyMatch(other -> other.replaces().containsKey(debt.refundNo())
                        || other.unclear() > 0 && other.amount() == own(debt));
    }

    /**
     * Names the refunds that first granted these parts. A part goes to the named refund's new return, and then to what that one replaced.
     * An unclear refund stays named until its answer.
     */
    private Map<String, Long> origins(Map<String, Long> named) {
        var origins = new HashMap<String, Long>();
        named.forEach((refundNo, amount) -> {
            long left = amount;
            if (purposes.get(refundNo) instanceof RefundPurpose purpose && purpose.unclear() == 0) {
                long own = Math.min(left, purpose.newReturn());
                for (Map.Entry<String, Long> replaced : purpose.replaces().entrySet()) {
                    long part = Math.min(left - own, replaced.getValue());
                    origins.merge(replaced.getKey(), part, Long::sum);
                    left -= part;
                }
            }
            origins.merge(refundNo, left, Long::sum);
        });
        origins.values().removeIf(part -> part == 0);
        return origins;
    }

    // ---- rule 5: ask ----

    /** The refund that staff must answer for next; null if none is unclear. */
    public @Nullable RefundPurpose question() {
        return all().filter(purpose -> unclear(purpose) > 0).findFirst().orElse(null);
    }

    /** Nothing depends on the purpose of a void refund. */
    public long unclear(RefundPurpose purpose) {
        return balance.canceled() || isVoid(purpose) ? 0 : purpose.unclear();
    }

    /** An unclear refund may have made the debt good that this one names. */
    public boolean mustWaitForAnswer(String refundNo) {
        return purposes.get(refundNo) instanceof RefundPurpose purpose
                && purpose.basis() == Basis.STATED
                && !purpose.replaces().isEmpty()
                && question() != null;
    }

    /** Staff say that what is unclear of the asked refund is a new return. */
    public RefundDebts answeredNew() {
        RefundPurpose asked = Objects.requireNonNull(question());
        return answered(asked.replacing(confirmed(asked), 0));
    }

    /**
     * Staff say that the asked refund repeats another. They are asked again about any rest.
     *
     * @param amount the part that repeats it; null for as much as both refunds have
     */
    public RefundDebts answeredRetry(String repeated, @Nullable Long amount) {
        RefundPurpose asked = Objects.requireNonNull(question());
        if (!(purposes.get(repeated) instanceof RefundPurpose other && refunds.containsKey(repeated))
                || isVoid(other)
                || unclear(other) > 0
                || other.replaces().containsKey(asked.refundNo())) {
            throw new ImpossibleTransition(
                    "refund " + asked.refundNo()
                            + ", which can only repeat an earlier refund that was paid or left a debt",
                    "a retry of " + repeated);
        }
        long most = Math.min(asked.unclear(), other.amount());
        long part = Objects.requireNonNullElse(amount, most);
        if (part < 1 || part > most) {
            throw new ImpossibleTransition("a retry of at most " + most + " minor units", "the amount " + part);
        }
        var replaces = new HashMap<>(confirmed(asked));
        origins(Map.of(repeated, part)).forEach((refundNo, more) -> replaces.merge(refundNo, more, Long::sum));
        return answered(asked.replacing(replaces, asked.unclear() - part));
    }

    private RefundDebts answered(RefundPurpose asked) {
        RefundDebts next = with(Stream.of(asked));
        return next.with(next.all()
                .filter(retry -> retry.replaces().containsKey(asked.refundNo()))
                .map(retry -> retry.replacing(next.origins(retry.replaces()), retry.unclear())));
    }

    /** The first answer drops the guess. */
    private static Map<String, Long> confirmed(RefundPurpose asked) {
        return asked.unclear() == asked.amount() ? Map.of() : asked.replaces();
    }

    // ---- reading ----

    /** For PaymentBalanceChanged; null without {@link #hasHistory}. */
    public @Nullable List<RefundFacts> facts() {
        if (!hasHistory()) {
            return null;
        }
        Map<String, Long> owed = owed();
        return all().map(purpose -> new RefundFacts(
                        purpose.refundNo(),
                        purpose.newReturn(),
                        purpose.replaces(),
                        purpose.waived(),
                        unclear(purpose),
                        owed.getOrDefault(purpose.refundNo(), 0L),
                        purpose.basis().name(),
                        purpose.byStaff(),
                        purpose.withheld()))
                .toList();
    }

    private Stream<RefundPurpose> all() {
        return purposes.values().stream().filter(purpose -> refunds.containsKey(purpose.refundNo()));
    }

    /** With these purposes added or replaced. */
    RefundDebts with(Stream<RefundPurpose> changed) {
        var next = new LinkedHashMap<>(purposes);
        changed.forEach(purpose -> next.put(purpose.refundNo(), purpose));
        return new RefundDebts(balance, states(), next.values());
    }

    private long returning() {
        return all().filter(purpose -> !hasFailed(purpose))
                .mapToLong(RefundPurpose::amount)
                .sum();
    }

    public RefundPurpose known(String refundNo) {
        return Objects.requireNonNull(purposes.get(refundNo));
    }

    private RefundState refund(RefundPurpose purpose) {
        return Objects.requireNonNull(refunds.get(purpose.refundNo()));
    }

    private boolean hasFailed(RefundPurpose purpose) {
        return refund(purpose).hasFailed();
    }

    private Request request(RefundPurpose purpose) {
        return refund(purpose).request();
    }

    Collection<RefundState> states() {
        return refunds.values();
    }

    PaymentBalance balance() {
        return balance;
    }

    boolean isAfter(String refundNo, String earlier) {
        List<String> order = List.copyOf(purposes.keySet());
        return order.indexOf(refundNo) > order.indexOf(earlier);
    }
}
