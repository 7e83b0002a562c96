package dev.paysaga.console.order;

import dev.paysaga.console.page.Text;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the provider knows of a payer. It is personal data that can be erased, so the console never stores it. */
public record PayerItem(
        @Nullable String method,
        @Nullable String brand,
        @Nullable String last4,
        @Nullable String email) {

    /** Stripe's terms for methods and brands whose names are not just their capitalized words. */
    private static final Map<String, String> NAMES = Map.ofEntries(
            Map.entry("sepa_debit", "SEPA Direct Debit"),
            Map.entry("bacs_debit", "Bacs Direct Debit"),
            Map.entry("au_becs_debit", "BECS Direct Debit"),
            Map.entry("us_bank_account", "ACH Direct Debit"),
            Map.entry("ideal", "iDEAL"),
            Map.entry("paypal", "PayPal"),
            Map.entry("p24", "Przelewy24"),
            Map.entry("wechat_pay", "WeChat Pay"),
            Map.entry("amex", "American Express"),
            Map.entry("diners", "Diners Club"));

    private static final Set<String> ACRONYMS = Set.of("acss", "blik", "eps", "fpx", "jcb", "oxxo", "twint");

    /** Such as "Card, Visa, ending in 4242"; empty if nothing is known. */
    public String paidWith() {
        return Stream.concat(
                        Stream.of(method, brand).filter(Objects::nonNull).map(PayerItem::name),
                        Stream.ofNullable(last4).map(digits -> "ending in " + digits))
                .collect(Collectors.joining(", "));
    }

    private static String name(String term) {
        return NAMES.getOrDefault(
                term,
                Stream.of(term.split("_"))
                        .map(word -> ACRONYMS.contains(word) ? word.toUpperCase(Locale.ROOT) : Text.words(word))
                        .collect(Collectors.joining(" ")));
    }
}
