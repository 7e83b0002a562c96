package dev.paysaga.saga.inbox.kafka;

import static dev.paysaga.saga.inbox.Counters.BUMPS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.GroupType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(600)
final class GroupProtocolIT extends PublisherAndConsumer {

    private static final String OF_CONSUMERS = "spring.kafka.consumer.properties.group.protocol";

    /** No broker can show this while the clients' own default is the same. */
    @Test
    void the_classic_protocol_is_set_explicitly() {
        assertThat(PlacedContainers.settings(Map.of())).containsEntry("group.protocol", "classic");
    }

    @ParameterizedTest
    @CsvSource({OF_CONSUMERS + ", 'consumer '", "spring.kafka.properties.group.protocol, CONSUMER"})
    void an_operators_choice_wins(String property, String value) throws Exception {
        try (var publisher = publisher();
                var consumer = consumer(Map.of(property, value));
                var admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            relay(publisher, "read");
            awaitNotes(consumer, "read");

            assertThat(admin.describeConsumerGroups(List.of(name + ".forward"))
                            .all()
                            .get()
                            .values())
                    .singleElement()
                    .satisfies(group -> assertThat(group.type()).isEqualTo(GroupType.CONSUMER));
        }
    }

    @Test
    void deleted_records_and_a_deleted_topic_are_repaired_with_the_consumer_protocol() throws Exception {
        Map<String, Object> protocol = Map.of(OF_CONSUMERS, "consumer", "saga.takeover.quick", true);
        try (var publisher = publisher()) {
            try (var consumer = consumer(protocol)) {
                relay(publisher, "read");
                awaitNotes(consumer, "read");
            }
            relay(publisher, "deleted");
            damage.deleteRecords(BUMPS);

            try (var consumer = consumer(protocol)) {
                relay(publisher, "later");
                awaitNotes(consumer, "read", "deleted", "later");

                damage.delete(BUMPS);
                announce(publisher, "in the new topic");

                awaitNotes(consumer, "read", "deleted", "later", "in the new topic");
                assertThat(workOrders(consumer)).isEmpty();
            }
        }
    }
}
