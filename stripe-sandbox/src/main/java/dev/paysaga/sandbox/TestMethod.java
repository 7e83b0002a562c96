package dev.paysaga.sandbox;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The methods other than cards. A page offers them if it is in EUR and has no list of methods. */
public enum TestMethod {
    IDEAL("ideal", "5264", "Payment succeeds at once"),
    IDEAL_NO_REFUND("ideal", "5264", "Succeeds; refunds are refused"),
    DEBIT("sepa_debit", "3204", "Succeeds after five days"),
    DEBIT_FAILS("sepa_debit", "3202", "Fails after five days"),
    /** Decided like a debit. Until then, the payment has a link to the voucher. */
    VOUCHER("multibanco", "", "The payer gets a voucher, and pays it after five days");

    /** Stripe's payment method type. */
    final String type;

    final String last4;
    final String effect;

    TestMethod(String type, String last4, String effect) {
        this.type = type;
        this.last4 = last4;
        this.effect = effect;
    }

    boolean isDelayed() {
        return isDebit() || this == VOUCHER;
    }

    boolean isDebit() {
        return this == DEBIT || this == DEBIT_FAILS;
    }

    String label() {
        return this == VOUCHER ? "Multibanco" : isDebit() ? "SEPA Direct Debit" : "iDEAL";
    }

    String formValue() {
        return name().toLowerCase(Locale.ROOT);
    }

    static Optional<TestMethod> of(String value) {
        String name = value.strip().replaceAll("[\\s-]", "_");
        return Stream.of(values())
                .filter(method -> method.name().equalsIgnoreCase(name))
                .findFirst();
    }
}
