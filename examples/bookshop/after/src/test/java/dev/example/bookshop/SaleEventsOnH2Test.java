package dev.example.bookshop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.example.bookshop.Checkout.BookSold;
import dev.example.bookshop.Checkout.Cart;
import dev.paysaga.saga.test.RecordedEvents;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.test.context.ActiveProfiles;
import org.springframework.test.context.jdbc.Sql;

/** Shares its context with {@link CatalogOnH2Test}. */
@Tag("starter")
@SpringBootTest
@ActiveProfiles("h2")
@AutoConfigureMockMvc
@Sql(statements = "merge into book (isbn, copies) key (isbn) values ('3', 10)")
final class SaleEventsOnH2Test {
    @RepeatedTest(2)
    void each_test_sees_only_its_own_committed_events(
            @Autowired Checkout checkout, @Autowired RecordedEvents events, @Autowired Books books) {
        checkout.buy(new Cart("3", 2));

        assertThat(events.ofType(BookSold.class)).containsExactly(new BookSold("3", 2));
        events.all().forEach(sale -> events.deliver(sale.topic(), sale.key(), sale.event()));
        assertThat(books.findById("3").orElseThrow().copies).isEqualTo(8);
    }
}
