package dev.paysaga.simulation.history;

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
import dev.paysaga.events.ResolveWorkOrder;
import dev.paysaga.events.StockReserved;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.Handlers;
import dev.paysaga.simulation.history.History.Published;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The decisions that account-service can have made. Apart from events, they are caused by due attempts of refunds. */
final class AccountModel implements Model<AccountModel.Money> {

    /** The default pauses: no event tells when the next attempt is due. */
    private static final AttemptPolicy ATTEMPTS = AttemptPolicy.at(Instant.EPOCH);

    /** The state of account-service for one order. */
    record Money(Payment payment, Map<UUID, AccountWorkOrder> workOrders) {}

    @Override
    public String service() {
        return "account";
    }

    @Override
    public Handlers<?, ?> handlers() {
        return Reactions.HANDLERS;
    }

    @Override
    public Money start(UUID orderId) {
        return new Money(Payment.unseen(orderId), Map.of());
    }

    @Override
    public Mark mark(Money state) {
        Payment payment = state.payment();
        return new Mark(
                payment.status().code(), payment.version(), payment.status().name());
    }

    @Override
    public List<Outcome<Money>> outcomes(
            Money state, UUID cause, @Nullable Published received, List<Published> announced) {
        var outcomes = new ArrayList<Outcome<Money>>();
        for (PaymentAccounts accounts : accounts(state.payment(), received)) {
            Decision decision = received == null ? due(state, cause, accounts) : reaction(state, received, accounts);
            if (decision != null) {
                var items = new HashMap<>(state.workOrders());
                decision.workOrders().forEach(item -> items.put(item.id(), item));
                outcomes.add(new Outcome<>(new Money(decision.payment(), Map.copyOf(items)), decision.events()));
            }
        }
        return outcomes;
    }

    private static List<PaymentAccounts> accounts(Payment now, @Nullable Published received) {
        if (now.status() == Payment.Status.UNSEEN && received != null && received.event() instanceof StockReserved e) {
            return Ledgers.ofANewOrder(e.getMerchantId(), e.getPayerAccountId(), e.getCurrency());
        }
        if (now.terms() == null) {
            return List.of(PaymentAccounts.NONE);
        }
        String payer = now.terms().payerAccount();
        return Ledgers.ofAKnownOrder(
                now.merchantId(),
                payer.substring(payer.indexOf('/') + 1),
                now.terms().currency());
    }

    private static Decision reaction(Money state, Published received, PaymentAccounts accounts) {
        Payment now = state.payment();
        return received.event() instanceof ResolveWorkOrder e
                ? WorkOrderReactions.resolve(e, state.workOrders().get(e.getWorkOrderId()), now, accounts)
                : Reactions.HANDLERS.decide(
                        received.event(),
                        new Reactions.State(
                                now, accounts, () -> ATTEMPTS, () -> new CardContext(null, ATTEMPTS.now())));
    }

    private static @Nullable Decision due(Money state, UUID cause, PaymentAccounts accounts) {
        Payment now = state.payment();
        for (PaymentRefund refund : now.refunds()) {
            if (cause.equals(EventIds.derive(
                    now.orderId(), "account", "RefundAttempt/" + refund.refundNo(), refund.attempts()))) {
                return RefundReactions.retry(refund.refundNo(), now, accounts, ATTEMPTS);
            }
        }
        return null;
    }
}
