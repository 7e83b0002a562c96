package dev.paysaga.simulation;

import dev.paysaga.account.payment.domain.Card;
import dev.paysaga.account.payment.domain.CardCall;
import dev.paysaga.account.payment.domain.CardCalls;
import dev.paysaga.account.payment.domain.CardSnapshots;
import dev.paysaga.account.payment.domain.CardWait;
import dev.paysaga.account.payment.domain.Decision;
import dev.paysaga.account.payment.domain.policy.LostNumber;
import dev.paysaga.account.provider.domain.Outcome;
import dev.paysaga.account.provider.domain.Outcome.Trace;
import dev.paysaga.account.provider.domain.ProviderCall;
import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.account.provider.domain.Snapshot.RefundStatus;
import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import dev.paysaga.account.suspense.domain.AccountWorkOrder.Kind;
import dev.paysaga.events.CaptureFailed;
import dev.paysaga.events.ResolveWorkOrder;
import dev.paysaga.events.WorkOrderOpened;
import dev.paysaga.explorer.Step;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.ImpossibleTransition;
import dev.paysaga.simulation.AccountRole.Bank;
import dev.paysaga.simulation.AccountRole.Money;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Builds one step of the worker, the network or the provider. Each move returns whether it is possible.
 *
 * <p>A response and its commit are one step. That loses no interleaving: an event between them touches only the database and could
 * have come earlier, and a change at the provider could have come later.
 */
final class ProviderMove {

    private static final Outcome ACCEPTED = new Outcome.Accepted(
            "cs", new Outcome.NextAction("https://provider.example/cs", CardWorker.NOW), Trace.NONE);
    private static final Outcome REFUSED = new Outcome.Refused("refused", false, Trace.NONE);
    private static final Outcome REFUSAL_REPLAYED = new Outcome.Refused("refused", true, Trace.NONE);
    private static final Outcome TIMED_OUT = new Outcome.Unknown(false, Trace.NONE);
    private static final Outcome STORED_500 = new Outcome.Unknown(true, Trace.NONE);

    /** What becomes of a request. */
    enum Delivery {
        NORMAL,
        REFUND_PENDING,
        REQUEST_LOST,
        RESPONSE_LOST,
        DELAYED,
        ERROR,
        ERROR_WITH_EFFECT,
        REFUSAL,
        STORED_REFUSAL
    }

    private final CardWorker worker;
    private final Money before;
    private final List<Object> events = new ArrayList<>();
    private final Map<UUID, Outcome> responses;
    private final List<ProviderCall> delayed;
    private final List<ProviderCall> unfinished;
    private Money money;
    private Bank bank;
    private ProviderBooks books;
    private Pocket pocket;
    private @Nullable ProviderCall sending;
    private @Nullable Snapshot paused;

    ProviderMove(CardWorker worker, Money money, Bank bank) {
        this.worker = worker;
        this.before = money;
        this.money = money;
        this.bank = bank;
        Provider provider = money.provider();
        books = provider.books();
        pocket = provider.pocket();
        sending = provider.sending();
        paused = provider.paused();
        responses = new HashMap<>(provider.responses());
        delayed = new ArrayList<>(provider.delayed());
        unfinished = new ArrayList<>(provider.unfinished());
    }

    /** A payment is due while it waits, after a hint at news, and after an operator's command. */
    boolean takeTurn(int callIndex, boolean hints) {
        if (sending != null || callIndex > 0 && card().calls().stream().noneMatch(CardCall::open)) {
            return false;
        }
        Snapshot shown = books.snapshot(price());
        if ((!hints || shown.withoutPayer().equals(card().snapshot()))
                && worker.waitOf(money.payment()) == CardWait.NOTHING
                && money.workOrders().values().stream().allMatch(AccountWorkOrder::isOpen)) {
            return false;
        }
        if (worker.fences()) {
            paused = null;
        }
        if (CardCalls.needsSnapshot(money.payment())) {
            commit(worker.snapshot(shown, money.payment(), bank.accounts()));
        }
        LostNumber number = worker.number(before.provider().lost());
        commit(CardCalls.on(number, money.payment(), bank.accounts()));
        review();
        List<CardCall> calls = worker.sendable(money.payment(), bank.accounts()).stream()
                .filter(call -> !CardCalls.isDelayed(call, number))
                .toList();
        if (callIndex < calls.size()) {
            commit(worker.sending(calls.get(callIndex), money.payment(), bank.accounts()));
            sending = worker.request(calls.get(callIndex), money.payment());
        }
        if (sending instanceof ProviderCall.Refund refund
                && books.refunds().stream().noneMatch(made -> refund.id().equals(made.callId()))) {
            pocket = verdicts().sent(calls.get(callIndex));
        }
        return callIndex == 0 || sending != null;
    }

    private void review() {
        List<CardCall> reviewed = card().calls();
        commit(worker.review(money.payment(), bank.accounts()));
        for (CardCall call : card().calls()) {
            if (call.kind() == CardCall.Kind.REFUND
                    && call.state() == CardCall.State.REFUSED
                    && !reviewed.contains(call)) {
                pocket = verdicts().refused(call);
            }
        }
    }

    boolean answer() {
        AccountWorkOrder question = money.firstOpen(Kind.REFUND_UNCLEAR).orElse(null);
        if (question == null || sending != null) {
            return false;
        }
        commit(worker.resolve(
                StaffAnswers.answer(question, money.payment(), pocket), question, money.payment(), bank.accounts()));
        return true;
    }

    /** An operator decides about one of several debts. */
    boolean decideAbout(String item, String action) {
        Set<String> owed = money.payment().debts().owed().keySet();
        return owed.size() > 1
                && owed.stream()
                                .filter(refundNo -> Meant.isFor(item, refundNo))
                                .findFirst()
                                .orElse(null)
                        instanceof String refundNo
                && decide(Kind.REFUND_OWED, action, refundNo);
    }

    /**
     * An operator decides about the first open work order of this kind, as it was shown before any inquiry.
     *
     * @param refundNo the failed refund that the decision is about; null for all
     */
    boolean decide(Kind kind, String action, @Nullable String refundNo) {
        AccountWorkOrder shown = money.firstOpen(kind).orElse(null);
        boolean inquires = worker.inquiresBefore(action, kind) && CardCalls.needsSnapshot(money.payment());
        // While its order waits, an accepted mismatch opens again with a new number. The states would be endless.
        boolean again = kind == Kind.PROVIDER_MISMATCH && action.equals("WRITE_OFF") && card().mismatches() > 1;
        if (shown == null || again || inquires && sending != null) {
            return false;
        }
        if (inquires) {
            paused = null;
            commit(worker.snapshot(books.snapshot(price()), money.payment(), bank.accounts()));
        }
        if (isOpen(shown)) {
            Pocket after = afterDecision(shown, action, refundNo);
            ResolveWorkOrder command = refundNo == null
                    ? AccountRole.command(shown, action)
                    : AccountRole.command(shown, action, refundNo, null);
            try {
                commit(worker.resolve(command, shown, money.payment(), bank.accounts()));
            } catch (ImpossibleTransition refused) {
                return true;
            }
            pocket = isOpen(shown) ? pocket : after;
        }
        events.removeIf(event -> event instanceof WorkOrderOpened && money.equals(before));
        return true;
    }

    private Pocket afterDecision(AccountWorkOrder shown, String action, @Nullable String refundNo) {
        long owed = PayerInvariants.owedToPayer(shown);
        boolean pays = action.equals("PAY_OUT");
        if (pays && shown.kind() == Kind.CAPTURE_SUSPENDED) {
            return pocket.judged(verdicts().excess("the merchant is paid", shown.suspended()));
        }
        if (owed == 0 || !pays && !action.equals("WRITE_OFF")) {
            return pocket;
        }
        if (owed < 0) {
            return verdicts().accepted(-owed);
        }
        Map<String, Long> listed = money.payment().debts().owed();
        if (refundNo == null) {
            return verdicts().settled(owed, listed, pays, true);
        }
        long part = listed.getOrDefault(refundNo, 0L);
        return verdicts().settled(part, Map.of(refundNo, part), pays, false);
    }

    private RefundVerdicts verdicts() {
        return new RefundVerdicts(money, books, pocket);
    }

    private boolean isOpen(AccountWorkOrder item) {
        return money.workOrders().getOrDefault(item.id(), item).isOpen();
    }

    boolean refundInDashboard(RefundStatus status) {
        return madeInDashboard() == 0 && changeBooks(now -> now.refundInDashboard(List.of(), status));
    }

    /** Staff see the provider's books. They refund a claim only if those show no money going back and none is about to. */
    boolean refundClaimInDashboard(RefundStatus status, int attempts) {
        return madeInDashboard() < attempts
                && books.returning() + pocket.paidElsewhere() == 0
                && sending == null
                && delayed.isEmpty()
                && unfinished.isEmpty()
                && changeBooks(now -> now.refundInDashboard(SampleData.FOR_CLAIM, status));
    }

    /** Staff retry a failed refund, without checking what others have done about it. */
    boolean retryInDashboard(List<Meant> parts, RefundStatus status, int mostRefunds, boolean again) {
        var due = new Entitlement(money.payment(), books, pocket);
        return (again || madeInDashboard() == 0)
                && due.entries().size() < mostRefunds
                && parts.stream().allMatch(part -> due.hasFailed(part.item()))
                && changeBooks(now -> now.refundInDashboard(parts, status));
    }

    /** Staff make an item's first refund. Its callback comes at once, because two refunds are a known limit until one has failed. */
    boolean returnInDashboard(Meant item, RefundStatus status, int mostRefunds) {
        var due = new Entitlement(money.payment(), books, pocket);
        if (sending != null
                || !card().has(Card.Fact.CONFIRMED)
                || due.entries().size() >= mostRefunds
                || due.items().contains(item.item())
                || !changeBooks(now -> now.refundInDashboard(List.of(item), status))) {
            return false;
        }
        commit(worker.snapshot(books.snapshot(price()), money.payment(), bank.accounts()));
        return true;
    }

    private long madeInDashboard() {
        return books.refunds().stream()
                .filter(refund -> refund.callId() == null)
                .count();
    }

    /** The lost database has refunded the claim. Until then no refund is sent, because the restore has not happened yet. */
    boolean loseRefund() {
        UUID key = EventIds.derive(SampleData.ORDER, "account", "Call/REFUND/" + SampleData.LOST_REFUND, 0);
        return books.refunds().isEmpty()
                && changeBooks(
                        now -> now.refund(SampleData.CLAIM, key, SampleData.LOST_REFUND, RefundStatus.SUCCEEDED));
    }

    boolean awaitsLostRefund() {
        return card().captured() > 0 && books.refunds().isEmpty();
    }

    /** The clock stands still, so the inquiry that first shows the payment as processing is dated back. */
    boolean processForAMonth() {
        if (sending != null || books.stage() != ProviderBooks.Stage.PROCESSING || card().processingSince() != null) {
            return false;
        }
        commit(CardSnapshots.on(books.snapshot(price()), money.payment(), bank.accounts(), CardWorker.LAST_MONTH));
        return true;
    }

    boolean pauseAfterInquiry() {
        if (sending != null || !CardCalls.needsSnapshot(money.payment())) {
            return false;
        }
        paused = books.snapshot(price());
        return true;
    }

    boolean resume() {
        if (paused == null) {
            return false;
        }
        commit(worker.snapshot(paused, money.payment(), bank.accounts()));
        paused = null;
        return true;
    }

    /** Shows another payment, or hides refunds that were shown before. */
    boolean showWrongSnapshot() {
        if (sending != null || !(card().snapshot() instanceof Snapshot last)) {
            return false;
        }
        var other = new ProviderBooks(
                ProviderBooks.Stage.CAPTURED,
                SampleData.PRICE,
                null,
                List.of(),
                List.of(),
                false,
                null,
                books.method());
        Snapshot wrong = last.refunds().isEmpty()
                ? other.snapshot(SampleData.PRICE + 1)
                : books.with(List.of(), books.disputed()).snapshot(price());
        paused = null;
        commit(worker.snapshot(wrong, money.payment(), bank.accounts()));
        return true;
    }

    boolean send(Delivery delivery) {
        ProviderCall call = sending;
        if (call == null || delivery == Delivery.REFUND_PENDING && !(call instanceof ProviderCall.Refund)) {
            return false;
        }
        sending = null;
        Outcome outcome = switch (delivery) {
            case NORMAL -> receive(call, RefundStatus.SUCCEEDED);
            case REFUND_PENDING -> receive(call, RefundStatus.PENDING);
            case REQUEST_LOST -> TIMED_OUT;
            case RESPONSE_LOST -> {
                receive(call, RefundStatus.SUCCEEDED);
                yield TIMED_OUT;
            }
            case DELAYED -> {
                delayed.add(call);
                yield null;
            }
            case ERROR -> responses.computeIfAbsent(call.id(), key -> STORED_500);
            case ERROR_WITH_EFFECT ->
                responses.computeIfAbsent(call.id(), key -> {
                    unfinished.add(call);
                    return STORED_500;
                });
            case REFUSAL -> REFUSED;
            case STORED_REFUSAL ->
                Objects.requireNonNullElse(responses.putIfAbsent(call.id(), REFUSAL_REPLAYED), REFUSED);
        };
        if (outcome != null) {
            commit(worker.outcome(outcome, call.id(), money.payment(), bank.accounts()));
        }
        return true;
    }

    boolean deliverDelayed(int index) {
        if (index >= delayed.size()) {
            return false;
        }
        receive(delayed.remove(index), RefundStatus.SUCCEEDED);
        return true;
    }

    boolean finishFailed(int index) {
        if (index >= unfinished.size()) {
            return false;
        }
        books = Objects.requireNonNullElse(books.execute(unfinished.remove(index), RefundStatus.SUCCEEDED), books);
        return true;
    }

    /** The provider forgets its keys. No request stays in the network that long. */
    boolean passADay() {
        responses.clear();
        return delayed.isEmpty() && changeCalls(CardWorker::aged);
    }

    /** Whether only the passing of time can settle a call. */
    boolean waitsForTomorrow() {
        return card().calls().stream()
                .anyMatch(call -> call.open() && call.kind() == CardCall.Kind.REFUND && call.keySpent());
    }

    boolean changeCalls(UnaryOperator<CardCall> change) {
        if (sending != null) {
            return false;
        }
        money = money.with(CardWorker.withCalls(money.payment(), change), money.provider());
        return !money.payment().equals(before.payment());
    }

    /** Only a page whose URL was published can be paid. */
    boolean changeBooks(Function<ProviderBooks, @Nullable ProviderBooks> change) {
        ProviderBooks next = card().page() == null ? null : change.apply(books);
        books = Objects.requireNonNullElse(next, books);
        return next != null;
    }

    /** Null if nothing has changed, so that polling alone leaves a world at rest. */
    @Nullable
    Step step(int faults) {
        // The provider may keep the other keys, but they are never used again.
        responses
                .keySet()
                .removeIf(key -> delayed.stream().noneMatch(call -> call.id().equals(key))
                        && card().calls().stream()
                                .noneMatch(call -> call.open() && call.id().equals(key)));
        if (!pocket.excess().isEmpty()) {
            pocket = verdicts().stillAccepted();
        }
        boolean misreported =
                books.stage() != ProviderBooks.Stage.HELD && events.stream().anyMatch(CaptureFailed.class::isInstance);
        Money after = money.with(
                money.payment(),
                new Provider(
                        books,
                        Map.copyOf(responses),
                        sending,
                        paused,
                        List.copyOf(delayed),
                        List.copyOf(unfinished),
                        faults,
                        misreported,
                        pocket,
                        before.provider().lost()));
        return after.equals(before) && events.isEmpty() ? null : new Step(after, bank, events);
    }

    private Outcome receive(ProviderCall call, RefundStatus ofRefund) {
        Outcome stored = responses.get(call.id());
        if (stored != null) {
            return stored;
        }
        ProviderBooks next = books.execute(call, ofRefund);
        responses.put(call.id(), next == null ? REFUSAL_REPLAYED : ACCEPTED);
        books = Objects.requireNonNullElse(next, books);
        return next == null ? REFUSED : ACCEPTED;
    }

    private void commit(Decision decision) {
        Step step = AccountRole.step(decision, money, bank);
        money = (Money) step.local();
        bank = (Bank) step.shared();
        events.addAll(step.events());
    }

    private long price() {
        return Objects.requireNonNull(money.payment().terms()).amount();
    }

    private Card card() {
        return money.payment().requireCard();
    }
}
