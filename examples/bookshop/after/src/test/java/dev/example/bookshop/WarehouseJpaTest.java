package dev.example.bookshop;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.data.jpa.test.autoconfigure.DataJpaTest;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.jdbc.Sql;

@Tag("starter")
@DataJpaTest
@Import(Warehouse.class)
@Sql(statements = "insert into book (isbn, copies) values ('1', 10)")
final class WarehouseJpaTest {
    @Test
    void a_delivery_increases_the_stock(@Autowired Warehouse warehouse, @Autowired Books books) {
        warehouse.delivered(new ConsumerRecord<>("deliveries", 0, 0, "1", "5"));

        assertThat(books.findById("1").orElseThrow().copies).isEqualTo(15);
    }
}
