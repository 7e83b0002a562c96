package dev.example.bookshop;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.annotation.web.configuration.WebSecurityCustomizer;

/**
 * The time of a POST that inserts one row, in each mode.
 *
 * <pre>mvn test -pl examples/bookshop/after -am -Dtest=IdempotencyBenchmark -Dsurefire.failIfNoSpecifiedTests=false</pre>
 */
final class IdempotencyBenchmark {
    private static final int WARM_UP_ROUNDS = 10;
    private static final int ROUNDS = 15;
    private static final int REQUESTS = 200;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private record Case(URI address, boolean keyed) {}

    @Test
    void the_modes_take_turns() throws Exception {
        try (TestShop off = shop("enabled", "false");
                TestShop request = shop("transactions", "request");
                TestShop application = shop("transactions", "application")) {
            var cases = new LinkedHashMap<String, Case>();
            cases.put("library off, no key", new Case(address(off), false));
            cases.put("request, no key", new Case(address(request), false));
            cases.put("application, no key", new Case(address(application), false));
            cases.put("request, key", new Case(address(request), true));
            cases.put("application, key", new Case(address(application), true));
            var times = new LinkedHashMap<String, List<Double>>();
            for (int round = -WARM_UP_ROUNDS; round < ROUNDS; round++) {
                for (Map.Entry<String, Case> each : cases.entrySet()) {
                    double millis = millisPerRequest(each.getValue());
                    if (round >= 0) {
                        times.computeIfAbsent(each.getKey(), name -> new ArrayList<>())
                                .add(millis);
                    }
                }
            }
            times.forEach((name, millis) -> {
                millis.sort(null);
                System.out.printf(
                        "%-20s median %.2f ms, quartiles %.2f to %.2f%n",
                        name, millis.get(ROUNDS / 2), millis.get(ROUNDS / 4), millis.get(ROUNDS * 3 / 4));
            });
        }
    }

    private double millisPerRequest(Case each) throws Exception {
        long begin = System.nanoTime();
        for (int i = 0; i < REQUESTS; i++) {
            var request = HttpRequest.newBuilder(each.address()).POST(HttpRequest.BodyPublishers.noBody());
            if (each.keyed()) {
                request.header("Idempotency-Key", UUID.randomUUID().toString());
            }
            assertThat(http.send(request.build(), BodyHandlers.discarding()).statusCode())
                    .isEqualTo(200);
        }
        return (System.nanoTime() - begin) / 1e6 / REQUESTS;
    }

    private static TestShop shop(String property, String value) {
        var shop = new TestShop();
        shop.properties.put("saga.idempotency." + property, value);
        shop.properties.put("saga.consumer.enabled", false);
        shop.properties.put("spring.kafka.listener.auto-startup", false);
        return shop.start(TransactionStyles.class, WithoutSignIn.class);
    }

    private static URI address(TestShop shop) {
        return URI.create("http://127.0.0.1:%s/styles/%s/buy"
                .formatted(shop.context.getEnvironment().getProperty("local.server.port"), shop.bookWithCopies(1)));
    }

    static class WithoutSignIn {
        @Bean
        WebSecurityCustomizer open() {
            return web -> web.ignoring().requestMatchers("/styles/**");
        }
    }
}
