package dev.paysaga.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.primitives.Bytes;
import com.sun.management.ThreadMXBean;
import dev.paysaga.wire.ConfluentWire;
import dev.paysaga.wire.EventRoute;
import dev.paysaga.wire.UndecodableEvent;
import java.lang.management.ManagementFactory;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.specific.SpecificRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

final class PaymentSagaTest {

    private static final UUID SOME_ID = UUID.fromString("01890a5d-ac96-774b-bcce-b302099a8057");

    private static final Instant SOME_TIME = Instant.parse("2026-12-01T10:15:30.123Z");

    private final PaymentSaga saga = new PaymentSaga();

    @ParameterizedTest
    @MethodSource("events")
    void each_event_has_a_topic_and_a_key(String topic, SpecificRecord event) {
        EventRoute route = saga.route(event);

        assertThat(route.topic()).isEqualTo(topic);
        if (event instanceof EventParked) {
            assertThat(route.aggregateId()).isEqualTo(SOME_ID.toString());
            assertThat(route.headers()).isEmpty();
        } else if (event instanceof CancelOrder || event instanceof CaptureOrder || event instanceof RefundOrder) {
            assertThat(route.aggregateId()).isEqualTo("merchantId/orderId");
            event.put(event.getSchema().getField("outTradeNo").pos(), "outTradeNo");
            assertThat(saga.route(event)).isEqualTo(saga.route(example(OrderRequested.getClassSchema())));
        } else {
            boolean isOfAnOrder = event.getSchema().getField("orderId") != null && !(event instanceof OrderRejected);
            assertThat(route.aggregateId()).isEqualTo(isOfAnOrder ? SOME_ID.toString() : "merchantId/outTradeNo");
            assertThat(route.headers()).isEqualTo(Map.of(PaymentSaga.MERCHANT_HEADER, "merchantId"));
        }
    }

    @ParameterizedTest
    @MethodSource("events")
    void each_event_can_be_encoded_and_decoded(String topic, SpecificRecord event) {
        var wire = ConfluentWire.of("mock://payment-saga");
        wire.register(saga, PaymentSaga.topics());

        assertThat(ConfluentWire.of("mock://payment-saga").decode(wire.encode(topic, event)))
                .isEqualTo(event)
                .isInstanceOf(event.getClass());
    }

    /** Avro declares the length of each string, array and map before its content. */
    @ParameterizedTest
    @MethodSource("events")
    void a_damaged_event_is_read_or_refused_with_little_memory_even_if_it_declares_a_gigabyte(
            String topic, SpecificRecord event) {
        var wire = ConfluentWire.of("mock://payment-saga");
        wire.register(saga, PaymentSaga.topics());
        byte[] valid = wire.encode(topic, event);
        wire.decode(valid);
        var threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        var random = new Random(valid.length);

        for (int at = 5; at < valid.length; at++) {
            var noise = new byte[1 + random.nextInt(8)];
            random.nextBytes(noise);
            for (byte[] damage : List.of(
                    HexFormat.of().parseHex("8080808008"), HexFormat.of().parseHex("ffffffff07"), noise)) {
                byte[] value =
                        Bytes.concat(Arrays.copyOf(valid, at), damage, Arrays.copyOfRange(valid, at + 1, valid.length));
                long before = threads.getCurrentThreadAllocatedBytes();

                Throwable refusal = catchThrowable(() -> wire.decode(value));

                assertThat(threads.getCurrentThreadAllocatedBytes() - before)
                        .as("byte %d", at)
                        .isLessThan(8 << 20);
                assertThat(refusal == null || refusal instanceof UndecodableEvent)
                        .as("byte %d: %s", at, refusal)
                        .isTrue();
            }
        }
    }

    @Test
    void other_systems_may_publish_only_requests_and_decisions() {
        assertThat(PaymentSaga.topics())
                .filteredOn(saga::isOpen)
                .containsExactlyInAnyOrder(Topics.ORDER_REQUESTS, Topics.OPS_COMMANDS);
    }

    @ParameterizedTest
    @MethodSource("noEvents")
    void records_that_are_no_events_have_no_topic(SpecificRecord part) {
        assertThatThrownBy(() -> saga.route(part))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(part.getSchema().getFullName());
    }

    static Stream<Arguments> events() {
        var saga = new PaymentSaga();
        return PaymentSaga.topics().stream()
                .flatMap(topic -> saga.schemasOf(topic).stream().map(schema -> Arguments.of(topic, example(schema))));
    }

    static Stream<SpecificRecord> noEvents() {
        return Stream.of(new OrderLine("sku", 1L, 5L), new RestockLine("sku", 1L));
    }

    private static SpecificRecord example(Schema schema) {
        SpecificRecord event = blank(schema);
        for (Schema.Field field : schema.getFields()) {
            event.put(field.pos(), value(field.name(), field.schema()));
        }
        return event;
    }

    private static SpecificRecord blank(Schema schema) {
        try {
            return (SpecificRecord)
                    Class.forName(schema.getFullName()).getDeclaredConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new AssertionError("no class was generated for " + schema.getFullName(), e);
        }
    }

    /** Optional fields are left out in half of the cases, by the parity of their names' lengths. */
    private static Object value(String name, Schema schema) {
        boolean plain = schema.getLogicalType() == null;
        return switch (schema.getType()) {
            case STRING -> plain ? name : SOME_ID;
            case LONG -> plain ? 4_200_000_000_000L : SOME_TIME;
            case INT -> 7;
            case BOOLEAN -> true;
            case ARRAY -> List.of(value(name, schema.getElementType()), value(name, schema.getElementType()));
            case MAP -> Map.of(name, value(name, schema.getValueType()));
            case RECORD -> example(schema);
            case UNION ->
                name.length() % 2 == 0 ? null : value(name, schema.getTypes().get(1));
            default -> throw new IllegalArgumentException("no example for " + schema);
        };
    }
}
