package dev.paysaga.simulation;

import dev.paysaga.explorer.Invariant;
import dev.paysaga.explorer.View;
import dev.paysaga.simulation.PaymentInvariants.Saga;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The sagas of one payment method in a world that has both, so that the invariants of each method apply. */
@SuppressWarnings("TypeParameterUnusedInFormals") // as declared by View
record SomeSagas(View world, List<Integer> numbers) implements View {

    static List<Invariant> byMethod(List<Invariant> ofCards, List<Invariant> ofWallets) {
        return Stream.concat(
                        ofCards.stream().map(real -> restricted(real, true)),
                        ofWallets.stream().map(real -> restricted(real, false)))
                .toList();
    }

    private static Invariant restricted(Invariant real, boolean byCard) {
        return new Invariant(real.name(), real.when(), world -> real.check().violated(of(world, byCard)));
    }

    private static View of(View world, boolean byCard) {
        return new SomeSagas(
                world,
                IntStream.range(0, world.sagas())
                        .filter(number -> new Saga(world, number)
                                .order()
                                .filter(order -> order.terms().isCard() == byCard)
                                .isPresent())
                        .boxed()
                        .toList());
    }

    @Override
    public int sagas() {
        return numbers.size();
    }

    @Override
    public <T> T local(int saga, String participant) {
        return world.local(numbers.get(saga), participant);
    }

    @Override
    public <T> T shared(String participant) {
        return world.shared(participant);
    }

    @Override
    public boolean isParked(int saga) {
        return world.isParked(numbers.get(saga));
    }

    @Override
    public boolean wasSkipped(int saga) {
        return world.wasSkipped(numbers.get(saga));
    }

    @Override
    public boolean inFlight(int saga) {
        return world.inFlight(numbers.get(saga));
    }
}
