package dev.paysaga.console.finance;

import dev.paysaga.events.Amounts;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** What an operator entered to create or change a source. account-service checks the values. */
public record SourceForm(Map<String, String> fields) {

    private static final List<String> CHANGEABLE = List.of("mapping", "payoutText", "paysTo");

    /** The form for a new source. A link from the proof of cash fills in what the ledger knows. */
    static SourceForm suggesting(Map<String, String> query) {
        var fields = new HashMap<>(query);
        fields.keySet().retainAll(List.of("type", "currency", "startDate", "providerAccountId"));
        fields.put("timeZone", "UTC");
        return new SourceForm(fields);
    }

    static SourceForm of(SourceItem source) {
        var fields = new HashMap<String, String>();
        fields.put("accountNumbers", String.join(", ", source.accountNumbers()));
        fields.put(
                "openingBalance",
                Amounts.majorUnits(source.openingBalance(), source.currency()).toPlainString());
        fields.put("mapping", Objects.requireNonNullElse(source.mapping(), ""));
        fields.put("charset", Objects.requireNonNullElse(source.charset(), ""));
        fields.put("payoutText", Objects.requireNonNullElse(source.payoutText(), ""));
        fields.put("paysTo", Objects.requireNonNullElse(source.paysTo(), ""));
        fields.put("unrelatedTexts", String.join("\n", Objects.requireNonNullElse(source.unrelatedTexts(), List.of())));
        fields.put("retired", source.retired() ? "on" : "");
        return new SourceForm(fields);
    }

    public String get(String field) {
        return fields.getOrDefault(field, "").strip();
    }

    /** @throws NumberFormatException if the opening balance is not an amount */
    Map<String, Object> creation() {
        String currency = currency();
        var body = new LinkedHashMap<String, Object>();
        Stream.concat(
                        Stream.of("name", "type", "startDate", "providerAccountId", "merchantId", "charset"),
                        CHANGEABLE.stream())
                .filter(field -> !get(field).isEmpty())
                .forEach(field -> body.put(field, get(field)));
        body.put("currency", currency);
        body.put("zone", get("timeZone"));
        body.put("accountNumbers", accountNumbers());
        if (!get("unrelatedTexts").isEmpty()) {
            body.put("unrelatedTexts", get("unrelatedTexts").lines().toList());
        }
        if (openingBalance(currency) != 0) {
            body.put("openingBalance", openingBalance(currency));
        }
        return body;
    }

    /** @throws NumberFormatException if the opening balance is not an amount */
    Map<String, Object> changes(SourceItem source) {
        var body = new LinkedHashMap<String, Object>();
        CHANGEABLE.stream().filter(fields::containsKey).forEach(field -> body.put(field, get(field)));
        body.put("accountNumbers", accountNumbers());
        if (fields.containsKey("unrelatedTexts")) {
            body.put("unrelatedTexts", get("unrelatedTexts").lines().toList());
        }
        // Only if changed: account-service 0.8.0 refuses the member during a rolling upgrade.
        if (fields.containsKey("charset") && !get("charset").equals(Objects.requireNonNullElse(source.charset(), ""))) {
            body.put("charset", get("charset"));
        }
        body.put("retired", !get("retired").isEmpty());
        long openingBalance = openingBalance(source.currency());
        if (openingBalance != source.openingBalance()) {
            body.put("openingBalance", openingBalance);
        }
        return body;
    }

    /** This form again, if the request has an opening balance that the operator has not yet seen as it was read. */
    Optional<SourceForm> showingOpening(Map<String, Object> request, String currency) {
        if (!(request.get("openingBalance") instanceof Long balance)
                || Amounts.format(balance, currency).equals(get("shownOpening"))) {
            return Optional.empty();
        }
        var shown = new HashMap<>(fields);
        shown.put("shownOpening", Amounts.format(balance, currency));
        return Optional.of(new SourceForm(shown));
    }

    String question() {
        return "Nothing is stored yet. The opening balance was read as " + get("shownOpening")
                + ". If that is right, submit the form below again.";
    }

    String currency() {
        return get("currency").toUpperCase(Locale.ROOT);
    }

    private List<String> accountNumbers() {
        return Stream.of(get("accountNumbers").split("[,;]", -1))
                .map(String::strip)
                .filter(number -> !number.isEmpty())
                .toList();
    }

    private long openingBalance(String currency) {
        return get("openingBalance").isEmpty() ? 0 : Amounts.parse(get("openingBalance"), currency);
    }
}
