package dev.paysaga.chaos.bench;

import java.util.function.Consumer;

/** Loads a stack until it gets no faster, because the JVMs compile their code during the first thousands of orders. */
final class WarmUp {

    private static final int MAX_ROUNDS = 12;

    /** After so many rounds without a new record, the stack is warm. One alone can be slow by chance. */
    private static final int WARM = 2;

    private WarmUp() {}

    /**
     * Runs rounds at full speed.
     *
     * @param orders of each round
     * @return whether all accepted orders were paid
     */
    static boolean run(Shop shop, Arrivals arrivals, int orders, int clients, Consumer<String> out) {
        boolean paid = true;
        double fastest = 0;
        int slower = 0;
        for (int round = 0; round < MAX_ROUNDS && slower < WARM; round++) {
            Measurement measurement = Measurement.burst(shop, orders, clients, arrivals, out);
            paid &= measurement.complete();
            double speed = measurement.completedPerSecond();
            slower = speed > fastest ? 0 : slower + 1;
            fastest = Math.max(fastest, speed);
        }
        return paid;
    }
}
