package org.springframework.samples.mailroom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.JsonParseException;
import dev.paysaga.saga.parking.ParkedEvent;
import dev.paysaga.saga.parking.ParkedEvents;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.http.HttpStatus;
import org.springframework.samples.mailroom.Mailroom.Call;
import org.springframework.samples.mailroom.Mailroom.Letter;
import org.springframework.web.client.HttpServerErrorException;

final class HandlerFailuresIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration BACK_OFF = Duration.ofMillis(100);
    private static final RunningMailroom MAIL = new RunningMailroom("failures");

    private final Mailroom mailroom = MAIL.bean(Mailroom.class);
    private final ParkedEvents parked = MAIL.bean(ParkedEvents.class);
    private final String key = UUID.randomUUID().toString();

    @BeforeAll
    static void start() {
        MAIL.properties.put("saga.handlers.back-off", BACK_OFF.toMillis());
        MAIL.properties.put("saga.handlers.temporary-exceptions", HttpServerErrorException.class.getName());
        MAIL.properties.put("saga.handlers.final-exceptions", IllegalArgumentException.class.getName());
        MAIL.properties.put("saga.consumer.max-back-off", "100ms");
        MAIL.start();
    }

    @AfterAll
    static void stop() {
        MAIL.close();
    }

    @AfterEach
    void leaveNothingParked() {
        mailroom.faults.clear();
        parked.list(ParkedEvent.Status.PARKED, null, 100).forEach(event -> parked.redrive(event.id()));
    }

    @Test
    void attempts_are_separated_by_growing_pauses() {
        fail(key, new IllegalStateException("unexpected"));

        awaitParked(key);
        List<Long> at = calls().stream().map(Call::nanos).toList();
        assertThat(at).hasSize(3);
        assertThat(Duration.ofNanos(at.get(1) - at.get(0))).isGreaterThanOrEqualTo(BACK_OFF);
        assertThat(Duration.ofNanos(at.get(2) - at.get(1))).isGreaterThanOrEqualTo(BACK_OFF.multipliedBy(2));
    }

    @Test
    void a_final_exception_parks_without_a_retry() {
        fail(key, new NumberFormatException("a subclass"));

        assertThat(awaitParked(key).reason()).contains("Mailroom.read", "a subclass");
        assertThat(calls()).hasSize(1);
    }

    @Test
    void a_temporary_exception_is_retried_until_it_ends() {
        fail(key, new HttpServerErrorException(HttpStatus.SERVICE_UNAVAILABLE));

        await().atMost(PATIENCE).until(() -> calls().size() > 4);
        mailroom.faults.clear();

        awaitHandled(key);
        assertThat(parked.list(null, null, key, null, 1)).isEmpty();
    }

    @Test
    void a_parse_error_is_no_outage() {
        fail(key, new JsonParseException("malformed"));
        MAIL.publish("other", new Letter("after " + key));

        awaitHandled("after " + key);
        assertThat(awaitParked(key).reason()).contains("JsonParseException: malformed");
    }

    @Test
    void health_names_a_stalled_event_and_an_operator_can_park_it() throws Exception {
        fail(key, new ConnectException("refused"));
        MAIL.publish("other", new Letter("after " + key));

        String health = await().atMost(PATIENCE)
                .until(() -> MAIL.actuator("GET", "health/listening").body(), body -> body.contains(key));
        assertThat(health).contains("Mailroom.read", "ConnectException: refused");
        String id = Pattern.compile("event ([0-9a-f-]{36})")
                .matcher(health)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
        assertThat(MAIL.actuator("GET", "stalledevents").body()).contains(id, key);

        assertThat(MAIL.actuator("POST", "stalledevents/" + id).statusCode()).isEqualTo(202);

        awaitHandled("after " + key);
        assertThat(awaitParked(key).reason()).contains("operator", "refused");
        assertThat(MAIL.actuator("GET", "stalledevents").body()).isEqualTo("[]");
        assertThat(MAIL.actuator("GET", "parkedevents/" + id).body())
                .containsPattern("\"time\":\"20.*\"parkedAt\":\"20.*\"payload\":\"\\{.*" + key);
        assertThat(MAIL.actuator("POST", "parkedevents/" + id).body()).contains("STILL_PARKED", "refused");
        mailroom.faults.clear();
        assertThat(MAIL.actuator("POST", "parkedevents/" + id).body()).contains("DONE");
        assertThat(mailroom.handled).containsOnlyOnce(new Letter(key));
    }

    @Test
    void a_redrive_of_all_events_passes_those_that_fail_again() throws Exception {
        fail(key + "-still", new IllegalArgumentException());
        fail(key, new IllegalArgumentException());
        MAIL.publish(key, new Letter("behind " + key));
        await().atMost(PATIENCE).until(() -> parked.waiting() == 3);
        mailroom.faults.remove(key);

        assertThat(MAIL.actuator("POST", "parkedevents").body()).isEqualTo("{\"handled\":2,\"waiting\":1}");

        assertThat(mailroom.handled).endsWith(new Letter(key), new Letter("behind " + key));
    }

    @ParameterizedTest
    @ValueSource(strings = {"parked", "inbox", "header"})
    void a_redrive_accepts_each_id_of_an_event(String kind) throws Exception {
        fail(key, new IllegalArgumentException());
        ParkedEvent event = awaitParked(key);
        mailroom.faults.clear();
        Object id = switch (kind) {
            case "parked" -> event.id();
            case "inbox" -> event.eventId();
            default -> parked.find(event.id()).orElseThrow().headers().get("ce_id");
        };

        assertThat(MAIL.actuator("POST", "parkedevents/" + id).body()).contains("DONE");
        assertThat(MAIL.actuator("POST", "parkedevents/" + id).body()).contains("CLOSED_BEFORE");
        assertThat(mailroom.handled).containsOnlyOnce(new Letter(key));
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET parkedevents", "POST parkedevents", "DELETE parkedevents", "POST stalledevents"})
    void an_unknown_id_gets_404(String request) throws Exception {
        String[] parts = request.split(" ", 2);

        assertThat(MAIL.actuator(parts[0], parts[1] + "/" + key).statusCode()).isEqualTo(404);
    }

    private void fail(String failing, Exception fault) {
        mailroom.faults.put(failing, fault);
        MAIL.publish(failing, new Letter(failing));
    }

    private List<Call> calls() {
        return mailroom.calls.stream().filter(call -> call.key().equals(key)).toList();
    }

    private ParkedEvent awaitParked(String of) {
        return await().atMost(PATIENCE)
                .until(() -> parked.list(ParkedEvent.Status.PARKED, null, of, null, 1), found -> !found.isEmpty())
                .getFirst();
    }

    private void awaitHandled(String text) {
        await().atMost(PATIENCE).until(() -> mailroom.handled.contains(new Letter(text)));
    }
}
