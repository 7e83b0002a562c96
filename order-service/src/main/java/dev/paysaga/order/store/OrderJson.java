package dev.paysaga.order.store;

import dev.paysaga.order.domain.BalanceFacts;
import dev.paysaga.order.domain.Capture;
import dev.paysaga.order.domain.CardProgress;
import dev.paysaga.order.domain.CardTerms;
import dev.paysaga.order.domain.Risk;
import dev.paysaga.order.domain.Terms;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The JSON columns of an order other than its lines. They are null when empty. */
final class OrderJson {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final TypeReference<Map<String, String>> METADATA = new TypeReference<>() {};

    private static final TypeReference<Map<String, Long>> PARTS = new TypeReference<>() {};

    private OrderJson() {}

    /** @param amount for readers of the statement */
    record StoredCapture(
            String captureNo,
            Capture.Status status,
            long amount,
            List<LinesJson.Line> lines,
            @Nullable String failure) {

        static StoredCapture of(Capture capture) {
            return new StoredCapture(
                    capture.captureNo(),
                    capture.status(),
                    capture.amount(),
                    capture.lines().stream().map(LinesJson.Line::of).toList(),
                    capture.failure());
        }

        Capture toCapture() {
            return new Capture(
                    captureNo, lines.stream().map(LinesJson.Line::toLine).toList(), status, failure);
        }
    }

    /** An order that uses nothing new is stored as by release 0.3.0. */
    static @Nullable String payment(Terms terms) {
        if (!terms.isCard()) {
            return null;
        }
        ObjectNode payment = JSON.valueToTree(terms.payment());
        Stream.of("cancelUrl", "locale", "description")
                .filter(name -> !payment.hasNonNull(name))
                .forEach(payment::remove);
        return payment.toString();
    }

    static @Nullable CardTerms readPayment(@Nullable String json) {
        return json == null ? null : JSON.readValue(json, CardTerms.class);
    }

    static @Nullable String metadata(Terms terms) {
        return terms.metadata().isEmpty() ? null : JSON.writeValueAsString(terms.metadata());
    }

    static Map<String, String> readMetadata(@Nullable String json) {
        return json == null ? Map.of() : JSON.readValue(json, METADATA);
    }

    static @Nullable String risk(Risk risk) {
        return risk.equals(Risk.NONE) ? null : JSON.writeValueAsString(risk);
    }

    static Risk readRisk(@Nullable String json) {
        return json == null ? Risk.NONE : JSON.readValue(json, Risk.class);
    }

    static @Nullable String facts(BalanceFacts facts) {
        return facts.equals(BalanceFacts.NONE) ? null : JSON.writeValueAsString(facts);
    }

    static @Nullable String replaces(@Nullable Map<String, Long> parts) {
        return parts == null ? null : JSON.writeValueAsString(parts);
    }

    static @Nullable Map<String, Long> readReplaces(@Nullable String json) {
        return json == null ? null : JSON.readValue(json, PARTS);
    }

    static BalanceFacts.@Nullable Purpose readPurpose(@Nullable String json) {
        return json == null ? null : JSON.readValue(json, BalanceFacts.Purpose.class);
    }

    static BalanceFacts readFacts(@Nullable String json) {
        return json == null ? BalanceFacts.NONE : JSON.readValue(json, BalanceFacts.class);
    }

    static @Nullable String instructions(CardProgress card) {
        return card.instructions() == null ? null : JSON.writeValueAsString(card.instructions());
    }

    static CardProgress.@Nullable Instructions readInstructions(@Nullable String json) {
        return json == null ? null : JSON.readValue(json, CardProgress.Instructions.class);
    }

    static @Nullable String captures(CardProgress card) {
        return card.captures().isEmpty()
                ? null
                : JSON.writeValueAsString(
                        card.captures().stream().map(StoredCapture::of).toList());
    }

    static List<Capture> readCaptures(@Nullable String json) {
        return json == null
                ? List.of()
                : Arrays.stream(JSON.readValue(json, StoredCapture[].class))
                        .map(StoredCapture::toCapture)
                        .toList();
    }
}
