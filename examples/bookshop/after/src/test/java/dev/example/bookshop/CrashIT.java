package dev.example.bookshop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.testkit.Crashes;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CrashIT {
    private final TestShop shop = new TestShop();

    @Test
    void a_crash_at_any_step_sells_the_book_once() {
        String isbn = shop.start().bookWithCopies(10);
        shop.close();

        List<String> steps = Crashes.atEachStep(
                () -> shop.start().context,
                app -> assertThat(buy(isbn, "first-purchase")).isEqualTo(201),
                app -> copies(isbn) < 10,
                app -> assertThat(copies(isbn)).isEqualTo(8));

        assertThat(steps).hasSize(2);
    }

    private int buy(String isbn, String key) throws Exception {
        return shop.visitor()
                .signIn("user")
                .buy(isbn, "Idempotency-Key", key)
                .get()
                .statusCode();
    }

    private int copies(String isbn) {
        return shop.jdbc.queryForObject("select copies from book where isbn = ?", Integer.class, isbn);
    }
}
