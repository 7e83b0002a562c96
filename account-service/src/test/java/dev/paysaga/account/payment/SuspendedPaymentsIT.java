package dev.paysaga.account.payment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.account.AccountTestBase;
import dev.paysaga.events.PaymentSaga;
import dev.paysaga.saga.inbox.InboxProcessor;
import dev.paysaga.testkit.Records;
import dev.paysaga.wire.ConfluentWire;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

class SuspendedPaymentsIT extends AccountTestBase {

    @Autowired
    private InboxProcessor inbox;

    @Autowired
    private ConfluentWire wire;

    @Autowired
    private SuspendedPayments payments;

    @Test
    void an_order_continues_even_if_the_service_dies_right_after_the_confirmation() {
        openAccounts("EUR", 1000);
        UUID order = newOrder();
        jdbc.sql("insert into saga_suspensions values (?, ?)")
                .params(SuspendedPayments.WALLETS, merchant)
                .update();
        inbox.process(List.of(new Records(wire, new PaymentSaga()).of(newOrder(), reserved(order, "EUR", 300))));

        payments.continueOrders();
        assertThat(stateOf(order)).isNull();
        assertThat(openWorkOrders(order)).hasSize(1);

        jdbc.sql("delete from saga_suspensions where id = ?").param(merchant).update();
        payments.continueOrders();
        assertThat(wallet()).isEqualTo("1000/300");
        assertThat(openWorkOrders(order)).isEmpty();
    }
}
