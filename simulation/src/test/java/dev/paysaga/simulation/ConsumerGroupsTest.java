package dev.paysaga.simulation;

import static dev.paysaga.simulation.ServiceRole.CATALOG;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.events.PaymentSaga;
import dev.paysaga.reconciliation.ConsumerGroups;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Reconciliation keeps its own list of consumers, which must not drift from the services' handlers. */
@Tag("smoke")
class ConsumerGroupsTest {

    /** Reconciliation does not check the topics that other systems write to. */
    static Stream<String> topics() {
        return PaymentSaga.topics().stream().filter(topic -> !CATALOG.isOpen(topic));
    }

    @ParameterizedTest
    @MethodSource("topics")
    void reconciliation_expects_each_event_in_the_services_that_handle_it(String topic) {
        String lane = CATALOG.isCompensating(topic) ? ".compensation" : ".forward";
        assertThat(CATALOG.schemasOf(topic))
                .isNotEmpty()
                .allSatisfy(event -> assertThat(ConsumerGroups.handling(topic, event.getName()))
                        .as(event.getName())
                        .containsExactlyInAnyOrderElementsOf(ServiceRole.all().stream()
                                .filter(service -> service.received(topic).contains(event.getName()))
                                .map(service -> service.name() + lane)
                                .toList()));
    }
}
