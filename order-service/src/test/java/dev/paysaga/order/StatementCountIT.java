package dev.paysaga.order;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.events.PaymentAuthorized;
import dev.paysaga.events.PaymentCaptured;
import dev.paysaga.events.StockCommitted;
import dev.paysaga.order.domain.Terms;
import dev.paysaga.order.domain.request.Validation.Valid;
import dev.paysaga.saga.state.Actor;
import dev.paysaga.testtools.SentStatements;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

class StatementCountIT extends OrderTestBase {

    @Autowired
    private OrderPlacer placer;

    @Autowired
    private OrderValidator validator;

    @Test
    void each_step_of_a_wallet_order_takes_three_statements() {
        if (validator.validate(requested("T-1", 2)) instanceof Valid<Terms>(Terms terms)) {
            assertThat(SentStatements.count(
                            transaction,
                            () -> store.roundTrip()
                                    .write(trip -> placer.write(
                                            List.of(placer.request(terms, Actor.job("test"))), Instant.EPOCH, trip))))
                    .isEqualTo(3);
        }
        UUID id = idOf("T-1");

        assertThat(Stream.<SpecificRecord>of(
                                reserved(id),
                                new PaymentAuthorized(id, merchant, "EUR", 600L),
                                new StockCommitted(id, merchant),
                                new PaymentCaptured(id, merchant, "EUR", 600L))
                        .map(event -> SentStatements.count(transaction, () -> poll(event))))
                .containsExactly(3, 3, 3, 3);
    }
}
