package dev.paysaga.order;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.events.PaymentDeclined;
import dev.paysaga.events.PaymentSaga;
import dev.paysaga.events.PaymentVoided;
import dev.paysaga.events.Topics;
import dev.paysaga.saga.inbox.InboxProcessor;
import dev.paysaga.saga.parking.ParkedEvents;
import dev.paysaga.wire.CloudEventHeaders;
import dev.paysaga.wire.ConfluentWire;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

/** The header {@code ce_type} is compared with the event in a record's value. */
class EventTypesIT extends OrderTestBase {

    private static final int PREFIX_LENGTH = 5;

    @Autowired
    private InboxProcessor processor;

    @Autowired
    private ConfluentWire wire;

    @Autowired
    private ParkedEvents parked;

    private final int partition = ThreadLocalRandom.current().nextInt(1_000, Integer.MAX_VALUE);
    private long offset;

    @ParameterizedTest
    @ValueSource(strings = {"PaymentVoided", "paymentvoided", "dev.paysaga.events.PaymentVoided"})
    void a_void_whose_schema_id_now_means_a_decline_is_neither_applied_nor_redriven(String type) throws Exception {
        UUID order = place();
        int before = state(order);
        String topic = Topics.ACCOUNT_COMPENSATIONS;
        byte[] voided = wire.encode(topic, new PaymentVoided(order, merchant, "NOTHING_TO_UNDO"));
        byte[] declined = wire.encode(topic, new PaymentDeclined(order, merchant, "INSUFFICIENT_FUNDS"));
        System.arraycopy(declined, 0, voided, 0, PREFIX_LENGTH);

        receive(topic, CloudEventHeaders.TYPE, type, voided);

        assertThat(state(order)).isEqualTo(before);
        assertThat(reasons()).singleElement().asString().contains("ce_type", "PaymentVoided", "PaymentDeclined");

        parked.redrive(jdbc.sql("select id from parked_events where partition = ?")
                .param(partition)
                .query(UUID.class)
                .single());

        assertThat(state(order)).isEqualTo(before);
    }

    @ParameterizedTest
    @NullAndEmptySource
    @ValueSource(
            strings = {
                "OrderRequested",
                "ORDERREQUESTED",
                "dev.paysaga.events.OrderRequested",
                "com.shop.order.requested",
                "com.shop.OrderPlaced",
                "OrderLine"
            })
    void a_producer_may_send_no_type_or_its_own(@Nullable String type) {
        receive(Topics.ORDER_REQUESTS, CloudEventHeaders.TYPE, type, avroOrder());
        receive(Topics.ORDER_REQUESTS, CloudEventHeaders.TYPE, type, jsonOrder());

        assertThat(exists("avro")).isTrue();
        assertThat(exists("json")).isTrue();
    }

    @Test
    void an_order_with_the_type_of_another_topics_event_is_parked_unless_it_is_json_without_a_schema_id() {
        receive(Topics.ORDER_REQUESTS, CloudEventHeaders.TYPE, "OrderPlaced", jsonOrder());
        receive(Topics.ORDER_REQUESTS, CloudEventHeaders.TYPE, "OrderCanceled", avroOrder());

        assertThat(reasons()).hasSize(1).allMatch(reason -> reason.contains("OrderCanceled"));
        assertThat(exists("avro")).isFalse();
        assertThat(exists("json")).isTrue();
    }

    @Test
    void the_reason_names_a_header_that_replaces_the_prefix() {
        byte[] order = avroOrder();

        receive(
                Topics.ORDER_REQUESTS,
                "__value_schema_id",
                "a schema's GUID",
                Arrays.copyOfRange(order, PREFIX_LENGTH, order.length));

        assertThat(reasons()).singleElement().asString().contains("__value_schema_id", "five-byte prefix");
    }

    private byte[] avroOrder() {
        return wire.encode(Topics.ORDER_REQUESTS, requested("avro", 2));
    }

    private byte[] jsonOrder() {
        return ("{\"merchantId\": \"" + merchant + "\", "
                        + TWO_TEAS.replace("T-1", "json").substring(1))
                .getBytes(UTF_8);
    }

    private void receive(String topic, String header, @Nullable String text, byte[] value) {
        var record = new ConsumerRecord<>(topic, partition, offset++, merchant.getBytes(UTF_8), value);
        new PaymentSaga()
                .senderOf(topic)
                .ifPresent(sender -> record.headers().add(CloudEventHeaders.SOURCE, sender.getBytes(UTF_8)));
        if (text != null) {
            record.headers().add(header, text.getBytes(UTF_8));
        }
        processor.process(List.of(record));
    }

    private List<String> reasons() {
        return jdbc.sql("select reason from parked_events where partition = ?")
                .param(partition)
                .query((row, n) -> row.getString(1))
                .list();
    }
}
