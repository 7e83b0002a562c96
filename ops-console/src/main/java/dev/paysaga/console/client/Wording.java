package dev.paysaga.console.client;

import dev.paysaga.events.RefundKind;
import dev.paysaga.events.WorkOrderKind;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.springframework.util.StringUtils;
import tools.jackson.databind.JsonNode;

/**
 * Rewrites the services' texts for staff. They are written for programmers, and stored ones never change. Only known codes are replaced,
 * because the texts also quote users, whose product may be named {@code GREEN_TEA}.
 */
public final class Wording {

    private static final Pattern WORD = Pattern.compile("(?<![\\w/-])[A-Za-z][A-Za-z_]+(?![\\w/-])");

    /** Paysaga's own refund numbers. A wallet's refund can have another number with a tilde. */
    private static final Pattern REFUND = Pattern.compile(
            "(?:(R)efund |refund |(?<![\\w/-]))(~(?:cancel|(?:kept|paid)-\\d+|(?:re|pyr)_\\w+))(?![\\w/-])");

    /** Advice for programs. The console sends the key itself. */
    private static final Pattern RETRY = Pattern.compile("(?:[;.] [Rr]etry with the same| with a new) Idempotency-Key");

    private static final Map<String, String> ACTIONS = Map.of(
            "WRITE_OFF", "a write-off",
            "PAY_OUT", "a payout",
            "POST_TO_SUSPENSE", "a posting to suspense",
            "RETRY", "a retry",
            "RESEND", "a resend",
            "RETURN", "a return");

    private static final Map<String, String> TERMS = Map.of(
            "ACCOUNT_BLOCKED", "blocked",
            "ACCOUNT_CLOSED", "closed",
            "BALANCE_LIMIT", "at its balance limit",
            "paysTo", "“Pays to”",
            "refundNo", "refund number");

    /** Fields whose labels do not follow from their names. */
    private static final Map<String, String> LABELS = Map.of("from", "From", "to", "Up to", "zone", "Time zone");

    /** These read well in lower case. */
    private static final Set<String> STATES = Set.of(
            "ALREADY_PAID",
            "CURRENCY_MISMATCH",
            "INSUFFICIENT_FUNDS",
            "PARTIALLY_REFUNDED",
            "PROVIDER_REFUSED",
            "REFUNDED_ELSEWHERE",
            "RETURNED_TO_MERCHANT",
            "STOCK_RESERVED",
            "UNKNOWN_ACCOUNT");

    private Wording() {}

    public static String plain(String text) {
        return plain(text, Map.of());
    }

    /** @param actions the words for those that the text may name, by code. Others, such as RETURN, may be a bank's text */
    public static String plain(String text, Map<String, String> actions) {
        return WORD.matcher(refunds(text))
                .replaceAll(word -> Matcher.quoteReplacement(actions.getOrDefault(word.group(), word(word.group()))));
    }

    /** Replaces only Paysaga's own refund numbers. */
    public static String refunds(String text) {
        return REFUND.matcher(text).replaceAll(found -> {
            String words = RefundKind.words(found.group(2));
            return found.group(1) == null ? words : StringUtils.capitalize(words);
        });
    }

    private static String word(String word) {
        if (!word.contains("_")) {
            return TERMS.getOrDefault(word, word);
        }
        String lower = word.toLowerCase(Locale.ROOT).replace('_', ' ');
        if (WorkOrderKind.of(word) != null) {
            return "“" + StringUtils.capitalize(lower) + "”";
        }
        return STATES.contains(word) ? lower : ACTIONS.getOrDefault(word, TERMS.getOrDefault(word, word));
    }

    /** The detail of a problem (RFC 9457). Of a refused resolution only the reason, because the work order's advice would mislead. */
    static String of(JsonNode problem, String otherwise) {
        String detail =
                problem.path("refusalDetail").asString(problem.path("detail").asString(otherwise));
        if (problem.path("type").asString("").endsWith(":forbidden") && detail.contains("scope")) {
            return "Your role does not allow this.";
        }
        if (!problem.path("errors").isEmpty()) {
            return plain(problem.path("errors")
                    .valueStream()
                    .map(error -> field(error.path("field").asString("")) + " "
                            + error.path("message").asString(""))
                    .collect(Collectors.joining("; ", "", ".")));
        }
        if (problem.path("workOrderId").asString(null) instanceof String id) {
            return StringUtils.capitalize(
                    plain(detail.replaceAll("[Ww]ork order " + Pattern.quote(id), "this work order"), ACTIONS));
        }
        return plain(RETRY.matcher(detail).replaceAll(""));
    }

    /** As its form labels it: {@code openingBalance} is “Opening balance”. */
    private static String field(String name) {
        if (LABELS.get(name) instanceof String label) {
            return "“" + label + "”";
        }
        return name.matches("[a-z]+([A-Z][a-z]+)+")
                ? "“" + StringUtils.capitalize(name.replaceAll("(?=[A-Z])", " ").toLowerCase(Locale.ROOT)) + "”"
                : name;
    }
}
