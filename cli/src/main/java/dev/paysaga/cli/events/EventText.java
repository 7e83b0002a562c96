package dev.paysaga.cli.events;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paysaga.events.Amounts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.apache.avro.specific.SpecificRecord;

/** The parts of an event's line in a timeline. */
public final class EventText {

    private static final int LONGEST = 160;

    /** Fields that are not printed, because they repeat or explain nothing. */
    private static final Set<String> NOT_SHOWN = Set.of(
            "orderId",
            "merchantId",
            "currency",
            "notifyUrl",
            "outTradeNo",
            "reference",
            "providerAccountId",
            "providerRef",
            "payerBalance",
            // The rest of PaymentBalanceChanged and RefundRequested: bookkeeping in minor units.
            "taken",
            "refunded",
            "paidElsewhere",
            "promised",
            "unintended",
            "pendingRefunds",
            "refunds",
            "mostReturned");

    private EventText() {}

    /** The time since the first event, such as {@code +12 ms}. */
    public static String offset(Duration time) {
        return time.toSeconds() < 10 ? "+" + Math.max(0, time.toMillis()) + " ms" : "+" + time.toSeconds() + " s";
    }

    public static String shorten(String text) {
        return text.length() > LONGEST ? text.substring(0, LONGEST) + "…" : text;
    }

    /** The fields of an application's event, except those that are empty or repeat its key. */
    static String fields(JsonNode event, String key) {
        if (!event.isObject()) {
            return event.toString();
        }
        return event.properties().stream()
                .filter(field -> !isEmpty(field.getValue())
                        && !key.equals(field.getValue().asText()))
                .map(field -> field.getKey() + " "
                        + (field.getValue().isValueNode() ? field.getValue().asText() : field.getValue()))
                .collect(Collectors.joining(", "));
    }

    /** The fields of an event in one line: {@code amount 12.50 EUR, 2 × tea, reason OUT_OF_STOCK}. */
    public static String fields(SpecificRecord event) {
        ObjectNode json = JsonEvents.write(event);
        var text = new StringJoiner(", ");
        json.properties().forEach(field -> {
            JsonNode value = field.getValue();
            if (NOT_SHOWN.contains(field.getKey()) || isEmpty(value) || "~auto".equals(value.textValue())) {
                return;
            }
            if (field.getKey().endsWith("mount")) {
                if (!json.has("currency")) {
                    // Minor units alone would be misread.
                    return;
                }
                text.add(field.getKey() + " "
                        + Amounts.format(value.asLong(), json.get("currency").asText()));
            } else if (value.has("method")) {
                text.add("by " + value.get("method").asText());
            } else if (value.isArray()) {
                text.add(lines(value));
            } else if (value.isValueNode()) {
                text.add(field.getKey() + " " + value.asText());
            }
        });
        return text.toString();
    }

    private static boolean isEmpty(JsonNode value) {
        return value.isNull() || "".equals(value.textValue()) || (value.isContainerNode() && value.isEmpty());
    }

    private static String lines(JsonNode lines) {
        var parts = new ArrayList<String>();
        lines.forEach(line -> parts.add(
                line.path("quantity").asText() + " × " + line.path("sku").asText()));
        return String.join(" + ", parts);
    }
}
