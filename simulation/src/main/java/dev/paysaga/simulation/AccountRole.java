package dev.paysaga.simulation;

import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.ledger.domain.AdjustableAccount;
import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.account.payment.domain.Decision;
import dev.paysaga.account.payment.domain.Payment;
import dev.paysaga.account.payment.domain.PaymentAccounts;
import dev.paysaga.account.payment.domain.PaymentRefund;
import dev.paysaga.account.payment.domain.Reactions;
import dev.paysaga.account.payment.domain.RefundReactions;
import dev.paysaga.account.payment.domain.WorkOrderReactions;
import dev.paysaga.account.payment.domain.policy.AttemptPolicy;
import dev.paysaga.account.payment.domain.policy.CardContext;
import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import dev.paysaga.account.suspense.domain.AdjustmentDecision;
import dev.paysaga.account.suspense.domain.Adjustments;
import dev.paysaga.events.PostToSuspense;
import dev.paysaga.events.RefundRequested;
import dev.paysaga.events.ResolveWorkOrder;
import dev.paysaga.explorer.Step;
import dev.paysaga.saga.ImpossibleTransition;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/** Account-service in the simulated world. All sagas share one wallet and one merchant's account. */
final class AccountRole extends ServiceRole {

    static final String NAME = "account";

    /** States in which the merchant has, or had, the money. */
    static final Set<Payment.Status> CAPTURED =
            Set.of(Payment.Status.CAPTURED, Payment.Status.REFUNDING, Payment.Status.REFUNDED);

    private static final UUID PROVIDER_ACCOUNT = new UUID(0, 1);
    private static final String CLEARING = Account.clearing(PROVIDER_ACCOUNT, SampleData.EUR);
    private static final AttemptPolicy ATTEMPTS = AttemptPolicy.at(Instant.EPOCH);

    /**
     * The state of account-service for one order.
     *
     * @param ledger ids of its transfers
     * @param postedTwice whether a decision posted a transfer with an id that was posted before
     * @param clearing its share of the balance of the clearing account
     */
    record Money(
            Payment payment,
            Map<UUID, AccountWorkOrder> workOrders,
            Set<UUID> ledger,
            boolean postedTwice,
            long clearing,
            Provider provider) {

        /** Of a wallet order. */
        Money(Payment payment, Map<UUID, AccountWorkOrder> workOrders, Set<UUID> ledger, boolean postedTwice) {
            this(payment, workOrders, ledger, postedTwice, 0, Provider.NEW);
        }

        Money with(Payment changed, Provider next) {
            return new Money(changed, workOrders, ledger, postedTwice, clearing, next);
        }

        long suspended() {
            return workOrders.values().stream()
                    .filter(AccountWorkOrder::isOpen)
                    .mapToLong(AccountWorkOrder::suspended)
                    .sum();
        }

        /** Differences that an operator took from the merchant's account and did not return. */
        private long taken() {
            return workOrders.values().stream()
                    .filter(item -> item.id().equals(Adjustments.suspendedId(SampleData.MERCHANT_SURPLUS)))
                    .filter(item -> item.resolution() == null
                            || !item.resolution().action().equals("RETURN"))
                    .mapToLong(AccountWorkOrder::suspended)
                    .sum();
        }

        /** Captured money that is not in the merchant's account, because it was not open or an operator took it. */
        long capturedElsewhere() {
            return taken()
                    + workOrders.values().stream()
                            .filter(item -> item.kind() == AccountWorkOrder.Kind.CAPTURE_SUSPENDED)
                            .filter(item -> item.resolution() == null
                                    || item.resolution().action().equals("PAY_OUT"))
                            .mapToLong(AccountWorkOrder::suspended)
                            .sum();
        }

        Optional<AccountWorkOrder> firstOpen(AccountWorkOrder.Kind kind) {
            return workOrders.values().stream()
                    .filter(item -> item.isOpen() && item.kind() == kind)
                    .min(Comparator.comparing(AccountWorkOrder::id));
        }

        boolean hasOpenWorkOrder() {
            return workOrders.values().stream().anyMatch(AccountWorkOrder::isOpen);
        }
    }

    /** The accounts. All balances but the wallet's follow from the transfers. */
    record Bank(Account payer, Account merchant, long takings, long suspense, long external) {

        PaymentAccounts accounts() {
            return new PaymentAccounts(payer, merchant);
        }

        Bank with(Account next) {
            return new Bank(next, merchant, takings, suspense, external);
        }
    }

    private final long wallet;

    AccountRole(long wallet) {
        super(NAME, Reactions.HANDLERS);
        this.wallet = wallet;
    }

    @Override
    public Object start(int saga) {
        return new Money(Payment.unseen(SampleData.ORDER), Map.of(), Set.of(), false);
    }

    @Override
    public Object shared() {
        Account payer = Account.open(SampleData.MERCHANT, SampleData.PAYER, Account.Kind.WALLET, SampleData.EUR);
        return new Bank(
                wallet == 0 ? payer : payer.credit(wallet),
                Account.open(SampleData.MERCHANT, SampleData.TAKINGS, Account.Kind.MERCHANT, SampleData.EUR),
                0,
                0,
                -wallet);
    }

    @Override
    public Step react(Object event, Object local, Object shared) {
        var money = (Money) local;
        var bank = (Bank) shared;
        var now = new Reactions.State(
                money.payment(),
                bank.accounts(),
                () -> ATTEMPTS,
                () -> new CardContext(PROVIDER_ACCOUNT, CardWorker.NOW));
        return step(Reactions.HANDLERS.decide(event, now), money, bank);
    }

    @Override
    public String label(Object local) {
        return ((Money) local).payment().status().name();
    }

    @Override
    public String label(Object local, Object event) {
        Payment payment = ((Money) local).payment();
        return event instanceof RefundRequested e && CAPTURED.contains(payment.status())
                ? payment.refund(e.getRefundNo())
                        .map(refund -> "refund " + refund.status())
                        .orElse("refund new")
                : label(local);
    }

    static @Nullable Step retryRefund(Object local, Object shared, int number) {
        var money = (Money) local;
        var bank = (Bank) shared;
        String refundNo = "refund-" + number;
        boolean due = money.payment()
                .refund(refundNo)
                .filter(refund -> refund.status() == PaymentRefund.Status.TRYING)
                .isPresent();
        return due
                ? step(RefundReactions.retry(refundNo, money.payment(), bank.accounts(), ATTEMPTS), money, bank)
                : null;
    }

    /** An operator resolves the first open work order of this kind, unless the service refuses. */
    static @Nullable Step resolve(Object local, Object shared, AccountWorkOrder.Kind kind, String action) {
        var money = (Money) local;
        var bank = (Bank) shared;
        try {
            return money.firstOpen(kind)
                    .map(item -> step(
                            WorkOrderReactions.resolve(command(item, action), item, money.payment(), bank.accounts()),
                            money,
                            bank))
                    .filter(step -> !step.local().equals(local))
                    .orElse(null);
        } catch (ImpossibleTransition refused) {
            return null;
        }
    }

    static ResolveWorkOrder command(AccountWorkOrder item, String action) {
        return command(item, action, item.refundNo(), item.suspended());
    }

    static ResolveWorkOrder command(
            AccountWorkOrder item, String action, @Nullable String refundNo, @Nullable Long amount) {
        return new ResolveWorkOrder(
                item.id(), item.orderId(), SampleData.MERCHANT, action, refundNo, amount, "someone", null, null);
    }

    /** An operator posts that an account has one cent too much. */
    static Step post(Object local, Object shared, UUID workOrder) {
        return post(
                local,
                (Bank) shared,
                workOrder,
                related((Money) local, workOrder),
                adjustable((Bank) shared, workOrder));
    }

    /** As {@link #post(Object, Object, UUID)}, with these work orders and this account instead of the real ones. */
    static Step post(
            Object local,
            Bank bank,
            UUID workOrder,
            Adjustments.RelatedWorkOrders related,
            AdjustableAccount adjustable) {
        String account = adjustable.account().key();
        var command = new PostToSuspense(
                workOrder, SampleData.ORDER, SampleData.MERCHANT, account, null, SampleData.EUR, 1L, "someone", null);
        return step(Adjustments.on(command, related, adjustable), local, bank);
    }

    static Adjustments.RelatedWorkOrders related(Money money, UUID workOrder) {
        return new Adjustments.RelatedWorkOrders(
                money.workOrders().get(workOrder),
                money.workOrders().get(Adjustments.suspendedId(workOrder)),
                money.workOrders().get(Adjustments.refusedId(workOrder)));
    }

    /** An operator resolves the work order about a posted or refused difference. */
    static @Nullable Step settle(Object local, Object shared, UUID workOrder, String action) {
        var bank = (Bank) shared;
        boolean posted = !action.equals("WRITE_OFF");
        UUID id = posted ? Adjustments.suspendedId(workOrder) : Adjustments.refusedId(workOrder);
        AccountWorkOrder item = ((Money) local).workOrders().get(id);
        if (item == null) {
            return null;
        }
        var command = new ResolveWorkOrder(
                id, SampleData.ORDER, SampleData.MERCHANT, action, null, null, "someone", null, null);
        return step(Adjustments.resolve(command, item, adjustable(bank, workOrder), null), local, bank);
    }

    static AdjustableAccount adjustable(Bank bank, UUID workOrder) {
        return workOrder.equals(SampleData.PAYER_SURPLUS)
                ? AdjustableAccount.of(bank.payer())
                : AdjustableAccount.of(bank.merchant(), BigInteger.valueOf(bank.takings()));
    }

    /** An operator blocks, opens or closes the payer's account. An account with holds cannot be closed. */
    static @Nullable Step payer(Object shared, Account.Status from, Account.Status to) {
        var bank = (Bank) shared;
        if (bank.payer().status() != from
                || to == Account.Status.CLOSED && bank.payer().held() > 0) {
            return null;
        }
        return Step.of(
                "", new Bank(bank.payer().with(to), bank.merchant(), bank.takings(), bank.suspense(), bank.external()));
    }

    /** An operator blocks or opens the merchant's account. */
    static @Nullable Step merchant(Object shared, Account.Status from, Account.Status to) {
        var bank = (Bank) shared;
        return bank.merchant().status() == from
                ? Step.of(
                        "",
                        new Bank(
                                bank.payer(),
                                bank.merchant().with(to),
                                bank.takings(),
                                bank.suspense(),
                                bank.external()))
                : null;
    }

    static Step step(Decision decision, Money before, Bank bank) {
        Bank after = bank.with(Objects.requireNonNull(decision.accounts().payer()));
        return step(decision.payment(), decision.workOrders(), decision.transfers(), decision.events(), before, after);
    }

    private static Step step(AdjustmentDecision decision, Object before, Bank bank) {
        AdjustableAccount adjusted = decision.adjusted();
        Bank after = adjusted != null && adjusted.account().kind() == Account.Kind.WALLET
                ? bank.with(adjusted.account())
                : bank;
        Payment payment = ((Money) before).payment();
        return step(payment, decision.workOrders(), decision.transfers(), decision.events(), (Money) before, after);
    }

    private static Step step(
            Payment p,
            List<AccountWorkOrder> workOrders,
            List<Transfer> transfers,
            List<SpecificRecord> events,
            Money before,
            Bank bank) {
        var items = new HashMap<>(before.workOrders());
        workOrders.forEach(item -> items.put(item.id(), reduced(item)));
        var ledger = new TreeSet<>(before.ledger());
        boolean twice = before.postedTwice();
        long clearing = before.clearing();
        Bank after = bank;
        for (Transfer transfer : transfers) {
            twice |= !ledger.add(transfer.id());
            after = posted(after, transfer);
            clearing += change(transfer, CLEARING);
        }
        var unversioned =
                new Payment(p.orderId(), p.merchantId(), p.status(), p.terms(), p.reason(), p.refunds(), 0, p.card());
        return new Step(
                new Money(
                        CardWorker.withCalls(unversioned, CardWorker::reduced),
                        Map.copyOf(items),
                        Set.copyOf(ledger),
                        twice,
                        clearing,
                        before.provider()),
                after,
                events);
    }

    /** Drops the texts, which no decision about a payment reads. */
    private static AccountWorkOrder reduced(AccountWorkOrder item) {
        return item.kind().isDifference()
                ? item
                : new AccountWorkOrder(
                        item.id(),
                        item.kind(),
                        item.orderId(),
                        item.merchantId(),
                        item.refundNo(),
                        item.currency(),
                        item.suspended(),
                        "",
                        item.resolution(),
                        item.isOpen() ? item.subject() : null);
    }

    /** The decision contains the wallet's balance; the other balances follow from the transfer. */
    private static Bank posted(Bank bank, Transfer transfer) {
        if (!transfer.kind().movesMoney()) {
            return bank;
        }
        return new Bank(
                bank.payer(),
                bank.merchant(),
                bank.takings() + change(transfer, bank.merchant().key()),
                bank.suspense() + change(transfer, Account.suspense(SampleData.EUR)),
                bank.external() + change(transfer, Account.external(SampleData.EUR)) + change(transfer, CLEARING));
    }

    private static long change(Transfer transfer, String account) {
        return transfer.creditAccount().equals(account)
                ? transfer.amount()
                : transfer.debitAccount().equals(account) ? -transfer.amount() : 0;
    }
}
