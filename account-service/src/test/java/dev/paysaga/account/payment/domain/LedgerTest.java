package dev.paysaga.account.payment.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.ledger.domain.Account.Kind;
import dev.paysaga.account.ledger.domain.Account.Status;
import dev.paysaga.account.ledger.domain.AdjustableAccount;
import dev.paysaga.account.ledger.domain.Ledger;
import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.account.payment.domain.policy.AttemptPolicy;
import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import dev.paysaga.account.suspense.domain.AdjustmentDecision;
import dev.paysaga.account.suspense.domain.Adjustments;
import dev.paysaga.events.OrderCanceled;
import dev.paysaga.events.OrderConfirmed;
import dev.paysaga.events.OrderLine;
import dev.paysaga.events.PostToSuspense;
import dev.paysaga.events.RefundRequested;
import dev.paysaga.events.ResolveWorkOrder;
import dev.paysaga.events.StockReserved;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.ImpossibleTransition;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Random events in random order: every balance is the sum of its transfers, and no money is created or lost. */
class LedgerTest {

    private static final int STEPS = 8_000;

    /** After so many steps one order is replaced by a new one; otherwise all would soon be settled. */
    private static final int STEPS_AN_ORDER = 20;

    private static final int AT_ONCE = 6;

    private static final String[] WALLETS = {"m/ann", "m/bob", "m/eve"};
    private static final String[] ACTIONS = {"RETRY", "PAY_OUT", "RETURN", "RESEND"};

    private final List<Transfer> transfers = new ArrayList<>();
    private final Ledger ledger = new Ledger();
    private final Map<String, Account> accounts = new HashMap<>();
    private final Map<UUID, Payment> payments = new HashMap<>();
    private final Map<UUID, AccountWorkOrder> workOrders = new HashMap<>();
    private int deposits;

    /** What operators' postings about differences have added to the merchant's account. */
    private long merchantAdjustments;

    @Tag("services")
    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {4, 5, 6, 7, 8})
    void further_seeds_keep_the_balances_too(long seed) {
        every_balance_is_the_sum_of_its_transfers(seed);
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3})
    void every_balance_is_the_sum_of_its_transfers(long seed) {
        var random = new Random(seed);
        for (String wallet : WALLETS) {
            accounts.put(wallet, Account.open("m", wallet.substring(2), Kind.WALLET, "JPY"));
        }
        accounts.put("m/t", Account.open("m", "t", Kind.MERCHANT, "JPY"));
        for (int step = 0; step < STEPS; step++) {
            step(step, random);
            check();
        }
        assertThat(transfers.stream().map(Transfer::kind).distinct())
                .as("every kind of transfer without a provider was seen")
                .hasSameElementsAs(EnumSet.range(Transfer.Kind.DEPOSIT, Transfer.Kind.ADJUSTMENT));
        settle();
        assertThat(posted(Account.suspense("JPY")))
                .as("resolving every work order empties suspense")
                .isZero();
    }

    private void step(int step, Random random) {
        UUID order = order(step / STEPS_AN_ORDER + random.nextInt(AT_ONCE));
        Payment payment = payments.getOrDefault(order, Payment.unseen(order));
        // Often fewer attempts than configured; otherwise suspense would be rare.
        var attempts = new AttemptPolicy(Instant.EPOCH, AttemptPolicy.THREE_ATTEMPTS.subList(0, random.nextInt(3)));
        String refundNo = "r" + random.nextInt(3);
        switch (random.nextInt(14)) {
            case 0 -> deposit(WALLETS[random.nextInt(WALLETS.length)], 1 + random.nextInt(500));
            case 1 -> {
                String key = random.nextInt(3) == 0 ? "m/t" : WALLETS[random.nextInt(WALLETS.length)];
                accounts.computeIfPresent(key, (k, account) -> account.with(randomStatus(account, random)));
            }
            case 2, 3 -> decide(() -> Reactions.on(reserved(order), payment, accountsOf(order)));
            case 4, 5 -> decide(() -> Reactions.on(new OrderConfirmed(order, "m"), payment, accountsOf(order)));
            case 6 -> decide(() -> Reactions.on(new OrderCanceled(order, "m", "x"), payment, accountsOf(order)));
            case 7, 8, 9 ->
                decide(() -> RefundReactions.on(
                        new RefundRequested(
                                order,
                                "m",
                                refundNo,
                                "JPY",
                                amountOf(order) / 2 + refundNo.charAt(1) - '0',
                                null,
                                List.of()),
                        payment,
                        accountsOf(order),
                        attempts));
            case 12 -> post(new UUID(step / 40, random.nextInt(3)), random);
            case 10, 11 -> decide(() -> RefundReactions.retry(refundNo, payment, accountsOf(order), attempts));
            default -> {
                boolean again = random.nextInt(4) == 0;
                var candidates = workOrders.values().stream()
                        .filter(workOrder -> again || workOrder.isOpen())
                        .toList();
                if (!candidates.isEmpty()) {
                    resolve(candidates.get(random.nextInt(candidates.size())), ACTIONS[random.nextInt(ACTIONS.length)]);
                }
            }
        }
    }

    private void deposit(String key, long amount) {
        Account account = Objects.requireNonNull(accounts.get(key));
        if (account.creditRefusal(amount) == null) {
            append(List.of(Transfer.deposit(account, "d" + deposits++, amount)));
            accounts.put(key, account.credit(amount));
        }
    }

    private static Status randomStatus(Account account, Random random) {
        if (random.nextBoolean()) {
            return Status.OPEN; // also closed accounts, so that more transitions occur
        }
        return account.held() > 0 || random.nextBoolean() ? Status.BLOCKED : Status.CLOSED;
    }

    /** Some postings are repeated, some of them with another account or amount. */
    private void post(UUID workOrder, Random random) {
        String key = random.nextInt(3) == 0 ? "m/t" : WALLETS[random.nextInt(WALLETS.length)];
        long amount = random.nextInt(60) - 30L;
        var command = new PostToSuspense(workOrder, order(0), "m", key, null, "JPY", amount, "ops", null);
        adjust(() -> Adjustments.on(
                command,
                new Adjustments.RelatedWorkOrders(
                        workOrders.get(workOrder),
                        workOrders.get(Adjustments.suspendedId(workOrder)),
                        workOrders.get(Adjustments.refusedId(workOrder))),
                adjustable(key)));
    }

    private AdjustableAccount adjustable(String key) {
        Account account = Objects.requireNonNull(accounts.get(key));
        return account.kind() == Kind.WALLET
                ? AdjustableAccount.of(account)
                : AdjustableAccount.of(account, ledger.balance(key).posted());
    }

    private AdjustableAccount origin(AccountWorkOrder workOrder) {
        return transfers.stream()
                .filter(transfer -> transfer.kind() == Transfer.Kind.ADJUSTMENT
                        && workOrder.id().equals(transfer.workOrderId()))
                .map(transfer -> adjustable(
                        transfer.amount() == workOrder.suspended()
                                ? transfer.debitAccount()
                                : transfer.creditAccount()))
                .findFirst()
                .orElse(null);
    }

    private void adjust(Supplier<AdjustmentDecision> reaction) {
        AdjustmentDecision decision;
        try {
            decision = reaction.get();
        } catch (ImpossibleTransition impossible) {
            return; // changes nothing
        }
        AdjustableAccount adjusted = decision.adjusted();
        if (adjusted != null && adjusted.account().kind() == Kind.WALLET) {
            accounts.put(adjusted.account().key(), adjusted.account());
        }
        long before = posted("m/t");
        append(decision.transfers());
        merchantAdjustments += posted("m/t") - before;
        decision.workOrders().forEach(workOrder -> workOrders.put(workOrder.id(), workOrder));
    }

    private void resolve(AccountWorkOrder workOrder, String action) {
        UUID order = workOrder.orderId();
        var command = new ResolveWorkOrder(workOrder.id(), order, "m", action, null, null, "ops", null, null);
        if (workOrder.kind().isDifference()) {
            adjust(() -> Adjustments.resolve(command, workOrder, origin(workOrder), null));
            return;
        }
        decide(() -> WorkOrderReactions.resolve(
                command, workOrder, Objects.requireNonNull(payments.get(order)), accountsOf(order)));
    }

    private void decide(Supplier<Decision> reaction) {
        Decision decision;
        try {
            decision = reaction.get();
        } catch (ImpossibleTransition impossible) {
            return; // changes nothing
        }
        Payment payment = decision.payment();
        assertThat(payment.refundedAmount())
                .isLessThanOrEqualTo(
                        payment.terms() == null ? 0 : payment.terms().amount());
        payments.put(payment.orderId(), payment);
        Account payer = decision.accounts().payer();
        if (payer != null) {
            accounts.put(payer.key(), payer);
        }
        append(decision.transfers());
        decision.workOrders().forEach(workOrder -> workOrders.put(workOrder.id(), workOrder));
    }

    private void settle() {
        accounts.replaceAll((key, account) -> account.with(Status.OPEN));
        List.copyOf(workOrders.values()).stream()
                .filter(AccountWorkOrder::isOpen)
                .forEach(workOrder -> resolve(workOrder, workOrder.kind().isDifference() ? "PAY_OUT" : "RETRY"));
        check();
    }

    private void append(List<Transfer> decided) {
        decided.forEach(ledger::add); // also checks that ids are unique and holds end once
        transfers.addAll(decided);
    }

    private long posted(String account) {
        return ledger.balance(account).posted().longValueExact();
    }

    private void check() {
        long inWallets = 0;
        for (String key : WALLETS) {
            Account wallet = Objects.requireNonNull(accounts.get(key));
            assertThat(posted(key)).as(key).isEqualTo(wallet.posted());
            assertThat(ledger.balance(key).held()).as(key).isEqualTo(BigInteger.valueOf(wallet.held()));
            inWallets += wallet.posted();
        }
        long suspended = workOrders.values().stream()
                .filter(AccountWorkOrder::isOpen)
                .mapToLong(AccountWorkOrder::suspended)
                .sum();
        assertThat(posted(Account.suspense("JPY")))
                .as("suspense is the sum of the open work orders")
                .isEqualTo(suspended);
        // The transfers alone always sum to zero. So the first three terms come from the decided states instead.
        assertThat(inWallets + suspended + merchantEarnings() + merchantAdjustments + posted(Account.external("JPY")))
                .as("wallets, work orders, payments and the external account sum to zero")
                .isZero();
    }

    /** What the merchant has from its orders, according to their payments and work orders. */
    private long merchantEarnings() {
        long earnings = 0;
        for (Payment payment : payments.values()) {
            if (payment.status().isCaptured()) {
                earnings += payment.requireTerms().amount();
            }
            for (PaymentRefund refund : payment.refunds()) {
                if (refund.isPaid() || refund.status() == PaymentRefund.Status.SUSPENDED) {
                    earnings -= refund.amount();
                }
            }
        }
        for (AccountWorkOrder workOrder : workOrders.values()) {
            if (workOrder.kind() == AccountWorkOrder.Kind.CAPTURE_SUSPENDED && !wasRetried(workOrder)) {
                earnings -= workOrder.suspended();
            }
        }
        return earnings;
    }

    private static boolean wasRetried(AccountWorkOrder workOrder) {
        return workOrder.resolution() != null && workOrder.resolution().action().equals("RETRY");
    }

    private PaymentAccounts accountsOf(UUID order) {
        int n = (int) order.getLeastSignificantBits() & 0xFFF;
        return new PaymentAccounts(accounts.get(WALLETS[n % WALLETS.length]), accounts.get("m/t"));
    }

    private static StockReserved reserved(UUID order) {
        int n = (int) order.getLeastSignificantBits() & 0xFFF;
        return new StockReserved(
                order,
                "m",
                WALLETS[n % WALLETS.length].substring(2),
                "JPY",
                amountOf(order),
                List.of(new OrderLine("tea", 1L, amountOf(order))));
    }

    private static long amountOf(UUID order) {
        return 10 + (order.getLeastSignificantBits() & 0x3F);
    }

    private static UUID order(int n) {
        return new UUID(EventIds.named(1, "orders").getMostSignificantBits(), 0x8000_0000_0000_0000L | n);
    }
}
