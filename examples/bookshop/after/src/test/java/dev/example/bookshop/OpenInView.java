package dev.example.bookshop;

import java.util.stream.Stream;
import org.springframework.core.annotation.Order;
import org.springframework.orm.jpa.support.OpenEntityManagerInViewFilter;

/** How a shop keeps its entities managed between the transactions of a request. */
enum OpenInView {
    INTERCEPTOR,
    FILTER,
    OFF;

    @Order(0)
    static class ViewFilter extends OpenEntityManagerInViewFilter {}

    TestShop start(TestShop shop, Class<?>... beans) {
        shop.properties.put("spring.jpa.open-in-view", this == INTERCEPTOR);
        shop.properties.put("saga.consumer.enabled", false);
        return shop.start(Stream.concat(Stream.of(beans), this == FILTER ? Stream.of(ViewFilter.class) : Stream.empty())
                .toArray(Class<?>[]::new));
    }
}
