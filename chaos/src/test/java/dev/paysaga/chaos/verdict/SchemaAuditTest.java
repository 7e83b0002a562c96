package dev.paysaga.chaos.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.events.Tail;
import dev.paysaga.events.PaymentDeclined;
import dev.paysaga.reconciliation.Difference;
import java.time.Instant;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SchemaAuditTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            # topic,               key,       ce_type,                            decodable, finding
            account.compensations, order-id,  PaymentDeclined,                    true,      ''
            account.compensations, order-id,  dev.paysaga.events.PaymentDeclined, true,      ''
            account.compensations, order-id,  PaymentVoided,                      true,      schema-id-reused
            account.compensations, order-id,  PaymentDeclined,                    false,     schema-lost
            order.requests,        run-1/o-1, OrderRequested,                     false,     schema-lost
            order.requests,        acme/o-1,  OrderRequested,                     false,     ''
            """)
    void each_record_of_the_services_and_the_clients_is_decoded_as_its_declared_type(
            String topic, String key, String declared, boolean decodable, String finding) {
        var seen = new Tail.Seen(
                topic,
                0,
                0,
                key,
                "id",
                decodable ? "PaymentDeclined" : declared,
                declared,
                "/paysaga/account",
                Instant.EPOCH,
                decodable ? new PaymentDeclined() : null,
                decodable ? null : "unknown id",
                new ConsumerRecord<>(topic, 0, 0, new byte[0], new byte[0]));

        assertThat(SchemaAudit.check(seen, "run").map(Difference::rule).orElse(""))
                .isEqualTo(finding);
    }
}
