package dev.paysaga.saga.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;

final class FailureClassifierTest {

    @Test
    void a_reason_names_what_went_wrong_and_what_that_comes_from() {
        var unknownHost = new ConfigException("No resolvable bootstrap urls given in bootstrap.servers");

        assertThat(FailureClassifier.withCause(new KafkaException("Failed to construct kafka consumer", unknownHost)))
                .isEqualTo(
                        "Failed to construct kafka consumer: No resolvable bootstrap urls given in bootstrap.servers");
        assertThat(FailureClassifier.withCause(unknownHost)).isEqualTo(unknownHost.getMessage());
    }
}
