package dev.paysaga.saga.idempotency;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.jdbc.Pending;
import dev.paysaga.saga.jdbc.RoundTrip;
import dev.paysaga.saga.web.Addresses;
import dev.paysaga.saga.web.InvalidRequest;
import dev.paysaga.saga.web.Problem;
import dev.paysaga.testkit.PostgresServer;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.config.annotation.InterceptorRegistry;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/** A route that books a number. Its groups take those below 100, and those from 1,000 are refused after their insert. */
final class SharedCommitIT {

    private static final String INSERT = "insert into bookings values ('acme', ?)";

    private static BookingService till;

    @BeforeAll
    static void start() {
        till = new BookingService(
                PostgresServer.shared().createDatabase("shared"),
                "server.servlet.context-path=/shop",
                "spring.main.sources=" + Routes.class.getName());
    }

    @AfterAll
    static void stop() {
        till.close();
    }

    @BeforeEach
    void reset() {
        till.forgetAll();
        till.bean(Routes.class).minimum = 1;
    }

    @ParameterizedTest
    @CsvSource({"5, group", "500, alone"})
    void a_request_has_one_effect_and_its_response_is_replayed(int number, String by) throws Exception {
        HttpResponse<String> first = post(number);
        HttpResponse<String> again = post(number);

        assertThat(List.of(first, again)).allSatisfy(response -> {
            assertThat(response.statusCode()).isEqualTo(201);
            assertThat(response.body()).isEqualTo("[\"" + by + "\"]");
            assertThat(response.headers().allValues("Content-Type")).containsExactly("application/json");
            assertThat(response.headers().allValues("Location")).containsExactly("/shop/v1/bookings/" + number);
        });
        assertThat(List.of(first, again)).map(SharedCommitIT::replayed).containsExactly(false, true);
        assertThat(post(number + 1).statusCode()).isEqualTo(422);
        assertThat(till.bookings()).isOne();
    }

    @Test
    void a_refusal_is_stored_without_its_effect() throws Exception {
        List<HttpResponse<String>> responses = List.of(post(1_000), post(1_000));

        assertThat(responses).map(HttpResponse::statusCode).containsOnly(409);
        assertThat(responses).map(SharedCommitIT::replayed).containsExactly(false, true);
        assertThat(till.bookings()).isZero();
    }

    @Test
    void an_invalid_request_leaves_its_key_free() throws Exception {
        assertThat(post(0).statusCode()).isEqualTo(400);
        assertThat(post(5).statusCode()).isEqualTo(201);
    }

    @Test
    void a_known_key_takes_precedence_over_the_validation_of_the_controller() throws Exception {
        HttpResponse<String> first = post(5);
        till.bean(Routes.class).minimum = 10;

        assertThat(post(5).body()).isEqualTo(first.body());
        assertThat(post(6).statusCode()).isEqualTo(422);
    }

    @ParameterizedTest
    @CsvSource({"/shop/v1/submitted, 5", "/shop/v1/tills/1/bookings, '{\"amount\": 1}'"})
    void a_replay_passes_the_interceptors_with_and_without_a_group(String path, String body) throws Exception {
        var request = till.post(path, body).header("Idempotency-Key", "k");
        till.send(request);

        assertThat(till.send(request.copy().header("Suspended", "true")).statusCode())
                .isEqualTo(403);
        assertThat(replayed(till.send(request))).isTrue();
    }

    private static HttpResponse<String> post(int number) throws Exception {
        return till.send(till.post("/shop/v1/submitted", String.valueOf(number)).header("Idempotency-Key", "k"));
    }

    private static boolean replayed(HttpResponse<String> response) {
        return response.headers().firstValue("Idempotency-Replayed").isPresent();
    }

    private static URI location(int number) {
        return Addresses.of("/v1/bookings/" + number);
    }

    @RestController
    @Import(Submitted.class)
    static class Routes implements WebMvcConfigurer, HandlerInterceptor {

        private final Submitted groups;
        private final JdbcClient jdbc;
        volatile int minimum;

        Routes(Submitted groups, JdbcClient jdbc) {
            this.groups = groups;
            this.jdbc = jdbc;
        }

        @Override
        public void addInterceptors(InterceptorRegistry interceptors) {
            interceptors.addInterceptor(this);
        }

        @Override
        public boolean preHandle(HttpServletRequest request, HttpServletResponse response, Object handler) {
            if (request.getHeader("Suspended") != null) {
                throw Problem.forbidden();
            }
            return true;
        }

        @PostMapping("/v1/submitted")
        ResponseEntity<List<String>> submit(@RequestBody int number) {
            if (number < minimum) {
                throw new InvalidRequest("body", "must be more");
            }
            return groups.submit(
                    number,
                    written -> ResponseEntity.created(location(written)).body(List.of("group")),
                    () -> alone(number));
        }

        private ResponseEntity<List<String>> alone(int number) {
            jdbc.sql(INSERT).param(number).update();
            if (number >= 1_000) {
                throw Problem.of(HttpStatus.CONFLICT, "out-of-stock", "None is left.");
            }
            return ResponseEntity.created(location(number)).body(List.of("alone"));
        }
    }

    static class Submitted implements SharedCommit<Integer, Integer> {

        @Override
        public String path() {
            return "/v1/submitted";
        }

        @Override
        public Pending<Predicate<Integer>> admit(List<Integer> group, RoundTrip trip) {
            return () -> number -> number < 100;
        }

        @Override
        public List<Integer> write(List<Integer> admitted, Instant now, RoundTrip trip) {
            admitted.forEach(number -> trip.update(INSERT, number));
            return admitted;
        }
    }
}
