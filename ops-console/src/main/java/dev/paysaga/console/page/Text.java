package dev.paysaga.console.page;

import dev.paysaga.console.client.AccountItem;
import dev.paysaga.console.client.Wording;
import dev.paysaga.events.Amounts;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** How templates write values. */
public final class Text {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss 'UTC'").withZone(ZoneOffset.UTC);

    private static final int SHORT_ID = 8;

    private Text() {}

    /** A time for people without a script; the script shows it in the zone of the browser. */
    public static String time(@Nullable Instant time) {
        return time == null ? "" : TIME.format(time);
    }

    /** The end of an id, which differs also between ids of the same moment. */
    public static String shortId(UUID id) {
        String text = id.toString();
        return "…" + text.substring(text.length() - SHORT_ID);
    }

    /** Empty for the ledger itself, which owns the suspense accounts. */
    public static String merchant(@Nullable String merchantId) {
        return merchantId == null || merchantId.equals(AccountItem.LEDGER) ? "" : merchantId;
    }

    /** An amount with its sign, such as {@code +6.00 EUR}; empty for zero. */
    public static String change(long minorUnits, String currency) {
        return minorUnits == 0 ? "" : (minorUnits > 0 ? "+" : "") + Amounts.format(minorUnits, currency);
    }

    /** A value for the query part of an address. */
    public static String encoded(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }

    /** The number of a capture or refund. Paysaga's own numbers become words. */
    public static @Nullable String number(@Nullable String number) {
        return number == null ? null : number.equals("~auto") ? "(automatic)" : Wording.refunds(number);
    }

    /** A number with its noun, such as {@code 1 order} and {@code 2 orders}. */
    public static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    /** {@code WORK_ORDER} as {@code Work order}. */
    public static String words(String constant) {
        return capitalized(constant.toLowerCase(Locale.ROOT).replace('_', ' ').replaceFirst("^api ", "API "));
    }

    public static String capitalized(String text) {
        return text.isEmpty() ? text : Character.toUpperCase(text.charAt(0)) + text.substring(1);
    }

    /** A duration, as {@code 0.2 s} or {@code 5 min}. */
    public static String between(Instant from, Instant to) {
        Duration time = Duration.between(from, to);
        return time.toMinutes() < 2
                ? String.format(Locale.ROOT, "%.1f s", Math.max(0, time.toMillis()) / 1000.0)
                : time.toMinutes() + " min";
    }

    /** For example {@code 0.2 s}. */
    public static String seconds(double seconds) {
        return String.format(Locale.ROOT, "%.1f s", seconds);
    }

    /** What a replica does for the events of its service, by the state of its relay. */
    public static String relay(String state) {
        return switch (state) {
            case "LEADER" -> "Leader";
            case "FOLLOWER" -> "Standby";
            case "STARTING" -> "Starting";
            case "FAILED" -> "Failed, retrying";
            default -> words(state);
        };
    }

    /** What the consumers of a lane do; compensations undo what a canceled or refunded order has done. */
    public static String lane(String lane, String state) {
        return (lane.equals("forward") ? "Forward: " : "Compensations: ") + state;
    }

    /** The state of a refund, by the code that order-service states. */
    public static String refundState(int code) {
        return switch (code) {
            case 1 -> "Requested";
            case 2 -> "Completed";
            case 3 -> "Failed";
            case 4 -> "Suspended";
            default -> "State " + code;
        };
    }

    /** Where the delivery of a webhook stands. */
    public static String deliveryStatus(String status) {
        return switch (status) {
            case "EXHAUSTED" -> "Failed";
            case "PENDING" -> "Retrying";
            default -> words(status);
        };
    }

    /** The state of a reservation, by the code that inventory-service states. */
    public static String reservationState(int code) {
        return switch (code) {
            case 1 -> "Reserved";
            case 2 -> "Committed";
            case 3 -> "Released";
            case 4 -> "Rejected: not enough stock";
            case 5 -> "Refused: the order was canceled first";
            default -> "State " + code;
        };
    }
}
