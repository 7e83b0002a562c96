package dev.paysaga.sandbox;

import java.util.Optional;
import java.util.stream.Stream;

/** The cards that the pay page accepts. The numbers are from Stripe's "Testing" page. */
public enum TestCard {
    PAYS("4242424242424242", "Payment succeeds"),
    DECLINED("4000000000009995", "Declined: insufficient funds"),
    THREE_D_SECURE("4000000000003220", "Requires 3-D Secure"),
    REVIEWED("4000000000009235", "Placed in fraud review"),
    DISPUTED("4000000000000259", "Disputed after the capture"),
    SLOW_REFUND("4000000000007726", "Refunds are pending for a minute"),
    FAILING_REFUND("4000000000005126", "Refunds succeed, then fail after a minute");

    final String number;
    final String effect;

    TestCard(String number, String effect) {
        this.number = number;
        this.effect = effect;
    }

    static Optional<TestCard> of(String number) {
        return Stream.of(values()).filter(card -> card.number.equals(number)).findFirst();
    }
}
