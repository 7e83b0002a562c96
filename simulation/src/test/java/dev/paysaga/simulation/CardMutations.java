package dev.paysaga.simulation;

import static dev.paysaga.simulation.SampleData.EUR;
import static java.util.Objects.requireNonNull;

import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.account.payment.domain.Card;
import dev.paysaga.account.payment.domain.Card.Fact;
import dev.paysaga.account.payment.domain.CardCall;
import dev.paysaga.account.payment.domain.CardCall.Kind;
import dev.paysaga.account.payment.domain.CardCall.State;
import dev.paysaga.account.payment.domain.Decision;
import dev.paysaga.account.payment.domain.Payment;
import dev.paysaga.account.payment.domain.PaymentAccounts;
import dev.paysaga.account.provider.domain.Outcome;
import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.explorer.Command;
import dev.paysaga.saga.EventIds;
import dev.paysaga.simulation.AccountRole.Money;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Ways to change the decisions of the card worker, and the values that they read. */
final class CardMutations {

    static final CardWorker REAL = new CardWorker();

    private CardMutations() {}

    interface OnOutcome {
        Decision decide(Outcome outcome, UUID id, Payment payment, PaymentAccounts accounts);
    }

    interface OnSnapshot {
        Decision decide(Snapshot shown, Payment payment, PaymentAccounts accounts);
    }

    static Mutant worker(String safeguard, PaymentWorld world, CardWorker worker) {
        Map<String, Command> changed = ProviderRole.commands(world, worker).stream()
                .collect(Collectors.toMap(Command::name, command -> command));
        return new Mutant(
                safeguard,
                world,
                UnaryOperator.identity(),
                real -> changed.getOrDefault(real.name(), real),
                EventIds::derive,
                UnaryOperator.identity());
    }

    static Mutant outcome(String safeguard, PaymentWorld world, OnOutcome instead) {
        return worker(safeguard, world, new CardWorker() {
            @Override
            Decision outcome(Outcome outcome, UUID id, Payment payment, PaymentAccounts accounts) {
                return instead.decide(outcome, id, payment, accounts);
            }
        });
    }

    static Mutant snapshot(String safeguard, PaymentWorld world, OnSnapshot instead) {
        return worker(safeguard, world, new CardWorker() {
            @Override
            Decision snapshot(Snapshot shown, Payment payment, PaymentAccounts accounts) {
                return instead.decide(shown, payment, accounts);
            }
        });
    }

    static Mutant review(String safeguard, PaymentWorld world, BiFunction<Payment, PaymentAccounts, Decision> instead) {
        return worker(safeguard, world, new CardWorker() {
            @Override
            Decision review(Payment payment, PaymentAccounts accounts) {
                return instead.apply(payment, accounts);
            }
        });
    }

    static Mutant sendable(String safeguard, PaymentWorld world, Function<Payment, List<CardCall>> instead) {
        return worker(safeguard, world, new CardWorker() {
            @Override
            List<CardCall> sendable(Payment payment, PaymentAccounts accounts) {
                return instead.apply(payment);
            }
        });
    }

    static Mutant never(String safeguard, PaymentWorld world, Kind kind) {
        return review(
                safeguard,
                world,
                (payment, accounts) -> REAL.review(
                        payment.withCard(payment.requireCard()
                                .withCalls(except(payment.requireCard().calls(), call -> call.kind() == kind))),
                        accounts));
    }

    /** Snapshots lead to none of these transfers, work orders and events. */
    static Mutant dropping(String safeguard, PaymentWorld world, Predicate<Object> dropped) {
        return snapshot(safeguard, world, (shown, payment, accounts) -> {
            Decision real = REAL.snapshot(shown, payment, accounts);
            return new Decision(
                    real.payment(),
                    accounts,
                    except(real.transfers(), dropped),
                    except(real.workOrders(), dropped),
                    except(real.events(), dropped));
        });
    }

    static <T> List<T> except(List<T> all, Predicate<? super T> dropped) {
        return all.stream().filter(dropped.negate()).toList();
    }

    static Predicate<Object> transfer(Transfer.Kind kind) {
        return any -> any instanceof Transfer transfer && transfer.kind() == kind;
    }

    static Decision nothing(Payment payment, PaymentAccounts accounts) {
        return new Decision(payment, accounts, List.of(), List.of(), List.of());
    }

    static Money changed(Object local, UnaryOperator<Payment> change) {
        var money = (Money) local;
        return money.with(change.apply(money.payment()), money.provider());
    }

    static CardCall call(UUID id, Payment payment) {
        return except(payment.requireCard().calls(), call -> !call.id().equals(id))
                .getFirst();
    }

    static CardCall copy(CardCall c, UUID id, int generation, State state) {
        return new CardCall(
                id,
                c.kind(),
                c.number(),
                generation,
                c.amount(),
                CardWorker.NOW,
                state,
                true,
                0,
                null,
                false,
                c.refusal(),
                false,
                c.trace());
    }

    static Snapshot last(Payment payment) {
        return requireNonNull(payment.requireCard().snapshot());
    }

    static Snapshot refunds(Snapshot shown, UnaryOperator<Snapshot.Refund> change) {
        return with(shown, shown.total(), shown.refunds().stream().map(change).toList());
    }

    static Snapshot with(Snapshot s, long total, List<Snapshot.Refund> refunds) {
        return new Snapshot(
                s.status(),
                EUR,
                total,
                s.captured(),
                s.captureBefore(),
                s.expired(),
                null,
                s.references(),
                refunds,
                s.disputes(),
                null,
                null,
                null);
    }

    static Payment with(Payment payment, Set<Fact> facts, @Nullable Snapshot last) {
        Card c = payment.requireCard();
        return payment.withCard(new Card(
                c.providerAccountId(),
                c.description(),
                c.returnUrl(),
                c.timeoutSeconds(),
                c.options(),
                c.page(),
                facts,
                c.captured(),
                last,
                c.refundNos(),
                c.disputes(),
                c.review(),
                c.mismatches(),
                c.processingSince(),
                c.promises(),
                c.published(),
                c.debt(),
                c.purposes(),
                c.calls()));
    }
}
