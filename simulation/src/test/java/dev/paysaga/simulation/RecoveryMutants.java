package dev.paysaga.simulation;

import static dev.paysaga.simulation.PaymentWorld.Option.IN_TIME;
import static dev.paysaga.simulation.PaymentWorld.Option.LATE_FAILURES;
import static dev.paysaga.simulation.PaymentWorld.Option.STATING;
import static dev.paysaga.simulation.PaymentWorld.Option.UNEQUAL_RETURNS;

import dev.paysaga.events.OrderCanceled;
import dev.paysaga.events.PaymentActionRequired;
import dev.paysaga.events.RefundRequested;
import dev.paysaga.order.domain.Order;
import dev.paysaga.order.domain.PublishedHistory;
import dev.paysaga.order.domain.References;
import dev.paysaga.order.domain.RestoredOrder;
import java.util.List;
import java.util.Optional;
import org.apache.avro.specific.SpecificRecord;

/** The safeguards of order-service's recovery. */
final class RecoveryMutants {

    private static final PaymentWorld WALLET = PaymentWorld.ofOneOrder();
    private static final PaymentWorld CARD = PaymentWorld.ofOneCardOrder().and(IN_TIME);

    private RecoveryMutants() {}

    static List<Mutant> all() {
        return List.of(
                without("a recovery restores a published cancellation", WALLET, ignoring(OrderCanceled.class)),
                without("a recovery restores a published refund", WALLET.refunds(1), ignoring(RefundRequested.class)),
                Mutant.with(
                        "a recovery restores what a refund replaces",
                        CARD.refunds(1).and(LATE_FAILURES, UNEQUAL_RETURNS, STATING),
                        real -> PromptDelivery.of(OrderFailover.of(real, new WithoutReplaces(), false))),
                Mutant.with(
                        "a recovery applies published events until none changes the order",
                        CARD.refunds(1),
                        real -> PromptDelivery.of(OrderFailover.of(real, new OnePass(), false))),
                without(
                        "a recovery consumes events again, because only they have the payment page",
                        CARD,
                        new RecoveryRules() {
                            @Override
                            boolean rereads(Object event) {
                                return !(event instanceof PaymentActionRequired);
                            }
                        }),
                without(
                        "a recovery replaces the order that a restored one waits for",
                        CARD.twoAttempts(),
                        new RecoveryRules() {
                            @Override
                            Optional<References.Step> replaceAgain(Order earlier, List<Order> orders) {
                                return Optional.empty();
                            }
                        }),
                Mutant.with(
                        "a recovery publishes the OrderPaid that a published refund has overtaken",
                        WALLET.refunds(1).and(IN_TIME),
                        real -> OrderFailover.of(real, new Silent(), true)));
    }

    private static Mutant without(String safeguard, PaymentWorld world, RecoveryRules changed) {
        return Mutant.with(safeguard, world, real -> OrderFailover.of(real, changed, false));
    }

    private static RecoveryRules ignoring(Class<?> type) {
        return new RecoveryRules() {
            @Override
            RestoredOrder<SpecificRecord> follow(Order stored, List<SpecificRecord> published) {
                return super.follow(
                        stored,
                        published.stream()
                                .filter(event -> !type.isInstance(event))
                                .toList());
            }
        };
    }

    private static final class WithoutReplaces extends RecoveryRules {

        @Override
        RestoredOrder<SpecificRecord> follow(Order stored, List<SpecificRecord> published) {
            return super.follow(
                    stored,
                    published.stream()
                            .map(event -> event instanceof RefundRequested request
                                    ? RefundRequested.newBuilder(request)
                                            .setReplaces(null)
                                            .build()
                                    : event)
                            .toList());
        }
    }

    private static final class OnePass extends RecoveryRules {

        @Override
        RestoredOrder<SpecificRecord> follow(Order stored, List<SpecificRecord> published) {
            Order now = stored;
            for (SpecificRecord event : published) {
                now = PublishedHistory.after(event, now);
            }
            return super.follow(now, List.of());
        }
    }

    private static final class Silent extends RecoveryRules {

        @Override
        RestoredOrder<SpecificRecord> follow(Order stored, List<SpecificRecord> published) {
            RestoredOrder<SpecificRecord> real = super.follow(stored, published);
            return new RestoredOrder<>(real.order(), real.steps(), real.contradictions(), List.of());
        }
    }
}
