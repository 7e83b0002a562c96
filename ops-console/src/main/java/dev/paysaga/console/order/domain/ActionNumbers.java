package dev.paysaga.console.order.domain;

import java.util.Set;
import java.util.stream.IntStream;

/**
 * The numbers of an order's captures, or of its refunds.
 *
 * @param used by the console and by the merchant
 */
public record ActionNumbers(Set<String> used) {

    private static final String PREFIX = "console-";

    /** Whether the console gives such numbers. */
    static boolean isOwn(String number) {
        return number.matches(PREFIX + "[0-9]+");
    }

    /**
     * It changes with each capture or refund. Forms that were opened before share one number, so order-service executes only one of
     * them.
     */
    public String next() {
        return IntStream.iterate(used.size() + 1, number -> number + 1)
                .mapToObj(number -> PREFIX + number)
                .filter(number -> !used.contains(number))
                .findFirst()
                .orElseThrow();
    }

    /** Whether the action with this number exists, so that a retry repeats it, or no other was made since it got its number. */
    public boolean mayRetry(String number) {
        return used.contains(number) || number.equals(next());
    }
}
