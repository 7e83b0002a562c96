package dev.example.trips.local;

import static dev.example.trips.local.ServiceProcess.start;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.example.trips.car.CarApplication;
import dev.example.trips.hotel.HotelApplication;
import dev.example.trips.trip.TripApplication;
import dev.paysaga.testkit.KafkaBroker;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.springframework.jdbc.core.JdbcTemplate;

/** The three services as processes. Each test has its own tenant, and begins with the processes that the one before has left. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class KilledServicesIT {
    private static final int ROOMS = 3000;
    private static final int CARS = 1002;
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private static ServiceProcess trip;
    private static ServiceProcess hotel;
    private static ServiceProcess car;

    @BeforeAll
    static void create() throws IOException {
        try (var first = new ServerSocket(0);
                var second = new ServerSocket(0);
                var third = new ServerSocket(0)) {
            trip = new ServiceProcess(TripApplication.class, first.getLocalPort(), "--saga.idempotency.lease=10s");
            hotel = new ServiceProcess(
                    HotelApplication.class,
                    second.getLocalPort(),
                    "--management.server.port=0",
                    "--management.server.address=127.0.0.1");
            car = new ServiceProcess(CarApplication.class, third.getLocalPort());
        }
    }

    @AfterAll
    static void killAll() {
        Stream.of(trip, hotel, car).forEach(ServiceProcess::kill);
    }

    @Test
    @Order(1)
    void no_trip_is_canceled_if_its_answers_arrive_while_the_trip_service_is_down_past_the_deadline()
            throws IOException {
        killAll();
        trip.set("TRIPS_DEADLINE", "10s");
        start(trip);
        IntStream.range(0, 10).forEach(key -> request("early", key, "Lisbon"));
        await().until(() -> events("early", "trip-requests"), Map.of("TripRequested", 10L)::equals);
        trip.kill();

        start(hotel, car);
        await().until(
                        () -> events("early", "hotel-events", "car-events"),
                        Map.of("RoomReserved", 10L, "CarReserved", 10L)::equals);
        await().until(() -> column(trip, "select key from saga_deadlines where due_at < now()")
                        .size()
                == 10);
        start(trip);

        assertThat(settledOutcomes("early")).containsOnly(entry("TripConfirmed", 10L));
    }

    @Test
    @Order(2)
    void while_the_car_service_is_down_each_trip_is_canceled_and_each_room_released() throws IOException {
        start(trip, hotel, car);
        car.kill();

        IntStream.range(0, 10).forEach(key -> request("carless", key, "Lisbon"));

        await().untilAsserted(() -> assertThat(events("carless", "hotel-events"))
                .containsOnly(entry("RoomReserved", 10L), entry("RoomReleased", 10L)));
        start(car);
        assertThat(settledOutcomes("carless")).containsOnly(entry("TripCanceled", 10L));
    }

    @Test
    @Order(3)
    void no_room_or_car_is_lost_or_doubled_when_each_service_is_killed_under_load() throws IOException {
        start(trip, hotel, car);
        // From its kill on, so that trips outlast the other restarts.
        trip.set("TRIPS_DEADLINE", "10m");
        int requested = 0;
        try (var clients = Executors.newFixedThreadPool(4)) {
            for (ServiceProcess victim : List.of(trip, hotel, car)) {
                List<CompletableFuture<Void>> requests = IntStream.range(requested, requested + 60)
                        .mapToObj(key -> CompletableFuture.runAsync(
                                () -> request("busy", key, key % 3 == 0 ? "Venice" : "Lisbon"), clients))
                        .toList();
                int before = requested;
                String handled = victim.equals(trip)
                        ? "select id from trip where tenant = 'busy' and (status <> 'PENDING' or has_room)"
                        : "select trip_id from reservation where tenant = 'busy'";
                await().pollInterval(Duration.ofMillis(20))
                        .until(() -> column(victim, handled).size() > before + 5);
                victim.kill();
                start(victim);
                requests.forEach(CompletableFuture::join);
                requested += requests.size();
                assertThat(settledOutcomes("busy"))
                        .containsOnly(
                                entry("TripConfirmed", requested * 2L / 3), entry("TripCanceled", requested / 3L));
            }
        }
    }

    @Test
    @Order(4)
    void a_tenant_has_its_own_keys_and_trips() throws Exception {
        start(trip, hotel, car);
        HttpResponse<String> first = post("acme", 1, "Venice");
        String path = first.headers().firstValue("Location").orElseThrow();

        assertThat(post("acme", 1, "Venice").body()).isEqualTo(first.body());
        assertThat(post("other", 1, "Venice").body()).contains("PENDING").isNotEqualTo(first.body());
        assertThat(post("acme", 2, "").statusCode()).isEqualTo(400);
        assertThat(post("base64:acme", 1, "Venice").statusCode()).isEqualTo(400);
        assertThat(settledOutcomes("acme")).containsOnly(entry("TripCanceled", 1L));
        assertThat(send("acme", path, HttpRequest.newBuilder()).body()).contains("CANCELED");
        assertThat(send("other", path, HttpRequest.newBuilder()).statusCode()).isEqualTo(404);
        assertThat(send("other", "/trips", HttpRequest.newBuilder()).body()).containsOnlyOnce("Venice");
    }

    /** Waits until exactly the confirmed trips hold a room and a car, and then counts the outcome events. */
    private static Map<String, Long> settledOutcomes(String tenant) {
        List<String> all = tripIds(tenant);
        await().untilAsserted(() -> {
            assertThat(column(trip, "select id from trip where status = 'PENDING'"))
                    .isEmpty();
            List<String> confirmed = column(trip, "select id from trip where status = 'CONFIRMED'");
            assertStock(hotel, "hotel", "free_rooms", ROOMS, confirmed);
            assertStock(car, "station", "free_cars", CARS, confirmed);
            for (ServiceProcess service : List.of(hotel, car)) {
                assertThat(column(service, "select trip_id from reservation where tenant = ?", tenant))
                        .hasSameElementsAs(all);
            }
            assertThat(outcomes(tenant).values().stream()
                            .mapToLong(count -> count)
                            .sum())
                    .isEqualTo(all.size());
        });
        for (ServiceProcess service : List.of(trip, hotel, car)) {
            assertThat(column(service, "select reason from parked_events")).isEmpty();
        }
        return outcomes(tenant);
    }

    private static void assertStock(
            ServiceProcess service, String table, String free, int stock, List<String> confirmed) {
        assertThat(column(service, "select trip_id from reservation where " + table + "_city is not null"))
                .hasSameElementsAs(confirmed);
        assertThat(column(service, "select sum(" + free + ") from " + table))
                .containsExactly(String.valueOf(stock - confirmed.size()));
    }

    private static Map<String, Long> outcomes(String tenant) {
        Map<String, Long> counts = events(tenant, "trip-outcomes");
        counts.remove("TripTimedOut");
        return counts;
    }

    /** Counts by type. The relay may send an event twice. */
    private static Map<String, Long> events(String tenant, String... topics) {
        return KafkaBroker.shared().read(List.of(topics)).stream()
                .filter(record -> header(record, "tenant").equals(tenant))
                .map(record -> List.of(header(record, "ce_type"), header(record, "ce_id")))
                .distinct()
                .collect(Collectors.groupingBy(List::getFirst, Collectors.counting()));
    }

    private static String header(ConsumerRecord<?, ?> record, String name) {
        return new String(record.headers().lastHeader(name).value(), StandardCharsets.UTF_8);
    }

    /** Repeats the request until it is known to have taken effect, as a client would. */
    private static void request(String tenant, int key, String city) {
        await().ignoreExceptionsInstanceOf(IOException.class)
                .until(
                        () -> post(tenant, key, city),
                        response ->
                                response.statusCode() == 201 || response.body().contains("already-executed"));
    }

    private static HttpResponse<String> post(String tenant, int key, String city)
            throws IOException, InterruptedException {
        return send(
                tenant,
                "/trips",
                HttpRequest.newBuilder()
                        .headers("Idempotency-Key", "key-" + key, "Content-Type", "application/json")
                        .POST(BodyPublishers.ofString("{\"city\": \"" + city + "\"}")));
    }

    private static HttpResponse<String> send(String tenant, String path, HttpRequest.Builder request)
            throws IOException, InterruptedException {
        return HTTP.send(
                request.uri(trip.url.resolve(path)).header("Tenant", tenant).build(), BodyHandlers.ofString());
    }

    private static List<String> tripIds(String tenant) {
        return column(trip, "select id from trip where tenant = ?", tenant);
    }

    private static List<String> column(ServiceProcess service, String query, Object... arguments) {
        return new JdbcTemplate(service.database.dataSource()).queryForList(query, String.class, arguments);
    }

    private static ConditionFactory await() {
        return Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(1));
    }
}
