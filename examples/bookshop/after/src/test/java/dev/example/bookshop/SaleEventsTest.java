package dev.example.bookshop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.example.bookshop.Checkout.BookSold;
import dev.example.bookshop.Checkout.Cart;
import dev.paysaga.saga.outbox.EventPublisher;
import dev.paysaga.saga.test.RecordedEvents;
import dev.paysaga.saga.test.RecordedEvents.Published;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.data.jpa.test.autoconfigure.DataJpaTest;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.jdbc.Sql;
import org.springframework.test.context.transaction.TestTransaction;

/** Both ends of an event, on H2 and without Kafka. */
@Tag("starter")
@DataJpaTest
@Import({Checkout.class, Warehouse.class})
@Sql(statements = "insert into book (isbn, copies) values ('1', 10)")
final class SaleEventsTest {
    @Autowired
    RecordedEvents events;

    @Autowired
    Checkout checkout;

    @Autowired
    Books books;

    @Test
    void a_purchase_publishes_its_sale() {
        checkout.buy(new Cart("1", 2));

        assertThat(events.ofType(BookSold.class)).containsExactly(new BookSold("1", 2));
        assertThat(events.all()).containsExactly(new Published("sale-events", "1", new BookSold("1", 2)));
    }

    @Test
    void a_sale_reduces_the_stock() {
        events.deliver("sale-events", "1", new BookSold("1", 2));

        assertThat(books.findById("1").orElseThrow().copies).isEqualTo(8);
    }

    @Test
    void a_rollback_removes_the_event() {
        checkout.buy(new Cart("1", 2));

        TestTransaction.end();

        assertThat(events.all()).isEmpty();
    }

    @Test
    void mistakes_fail_as_with_the_outbox(@Autowired EventPublisher publisher) {
        var sale = new BookSold("1", 2);
        TestTransaction.end();

        assertThatThrownBy(() -> publisher.publish("sale-events", "1", sale)).hasMessageContaining("transaction");
        assertThatThrownBy(() -> publisher.publish("sales", "1", sale)).hasMessageContaining("saga.produces");
        assertThatThrownBy(() -> events.deliver("sales", "1", sale)).hasMessageContaining("No @EventHandler");
    }
}
