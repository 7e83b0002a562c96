package org.springframework.samples.mailroom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.saga.inbox.EventHandler;
import dev.paysaga.saga.inbox.ReceivedEvent;
import dev.paysaga.saga.parking.ParkedEvent;
import dev.paysaga.saga.parking.ParkedEvents;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;

/** Releases with and without a handler share a database, and no event is dropped. */
@ExtendWith(OutputCaptureExtension.class)
final class RollingDeploymentIT {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final int KEYS = 13;
    private static final String RECORD = "insert into journal (key, number) values (?, ?)";

    record Sent(int number) {}

    record Returned(int number) {}

    static class Outgoing {

        private final JdbcTemplate jdbc;

        Outgoing(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @EventHandler(topic = "${mail.topic}")
        void on(Sent sent, ReceivedEvent event) {
            jdbc.update(RECORD, event.key(), sent.number());
        }
    }

    /** Only the new release has it. */
    static class Returns {

        static final List<Exception> FAULTS = new CopyOnWriteArrayList<>();

        private final JdbcTemplate jdbc;

        Returns(JdbcTemplate jdbc) {
            this.jdbc = jdbc;
        }

        @EventHandler(topic = "${mail.topic}")
        void on(Returned returned, ReceivedEvent event) throws Exception {
            jdbc.update(RECORD, event.key(), returned.number());
            if (!FAULTS.isEmpty()) {
                throw FAULTS.removeFirst();
            }
        }
    }

    private int published;

    @Test
    void a_deployment_a_rollback_and_a_second_deployment_handle_each_event_once_and_in_order(CapturedOutput log)
            throws Exception {
        try (var old = open("rolling");
                var added = old.replica();
                var rolledBack = old.replica();
                var again = old.replica()) {
            old.start(Outgoing.class);
            load(old, false, () -> hasReceivedEvents(old));

            deploy(old, false, added, Outgoing.class, Returns.class);
            deploy(added, true, rolledBack, Outgoing.class);
            int beforeRollback = published;
            load(rolledBack, true, () -> published > beforeRollback + 100);
            deploy(rolledBack, true, again, Outgoing.class, Returns.class);

            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(journal(again).size()).isEqualTo(published));
            assertThat(journal(again)).doesNotHaveDuplicates();
            for (int key = 0; key < KEYS; key++) {
                assertThat(again.jdbc.queryForList(
                                "select number from journal where key = ? order by seq", Integer.class, "k" + key))
                        .isSorted();
            }
            assertThat(again.jdbc.queryForList("select distinct status from parked_events", String.class))
                    .containsExactly("REDRIVEN");
            assertThat(again.jdbc.queryForList("select kind from work_orders")).isEmpty();
            assertThat(log.getOut().lines())
                    .noneMatch(line -> line.matches(".* (WARN|ERROR) .*saga\\.(inbox|parking)\\.[A-Z].*"));
        }
    }

    @Test
    void a_redrive_keeps_an_event_whose_handler_is_missing_and_its_return_handles_it_despite_failures()
            throws Exception {
        try (var mailroom = open("returning")) {
            park(mailroom);

            mailroom.start(Outgoing.class);
            assertThat(mailroom.actuator("POST", "parkedevents").body()).isEqualTo("{\"handled\":0,\"waiting\":2}");
            assertThat(mailroom.actuator("GET", "parkedevents").body()).contains("no handler takes Returned");
            mailroom.stop();

            Returns.FAULTS.addAll(List.of(new IOException("an outage"), new IllegalStateException("a glitch")));
            mailroom.start(Outgoing.class, Returns.class);
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(journal(mailroom)).containsExactly(1, 2));
            assertThat(mailroom.jdbc.queryForList("select status from work_orders", String.class))
                    .containsExactly("RESOLVED");
        }
    }

    @Test
    void one_declaration_removes_a_handler_for_good() {
        try (var mailroom = open("removed")) {
            mailroom.start(Outgoing.class, Returns.class).stop();
            mailroom.start(Outgoing.class);
            mailroom.publish("a", new Returned(1));
            mailroom.publish("a", new Sent(2));
            await().atMost(PATIENCE)
                    .until(() -> mailroom.bean(ParkedEvents.class).waiting() == 2);
            mailroom.stop();

            mailroom.properties.put("saga.handlers.removed", "removed/Returned");
            mailroom.start(Outgoing.class);
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(journal(mailroom)).containsExactly(2));
            mailroom.stop();

            mailroom.properties.remove("saga.handlers.removed");
            mailroom.start(Outgoing.class);
            mailroom.publish("a", new Returned(3));
            mailroom.publish("a", new Sent(4));
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(journal(mailroom)).containsExactly(2, 4));
            assertThat(mailroom.bean(ParkedEvents.class).list(null, null, 10))
                    .extracting(ParkedEvent::status)
                    .containsExactly(ParkedEvent.Status.SKIPPED, ParkedEvent.Status.REDRIVEN);
        }
    }

    private static RunningMailroom open(String name) {
        var mailroom = new RunningMailroom(name);
        mailroom.properties.put("saga.partitions", 4);
        mailroom.jdbc.execute("create table journal (seq serial, key text, number int)");
        return mailroom;
    }

    private static void park(RunningMailroom mailroom) {
        Returns.FAULTS.addAll(List.of(new Exception(), new Exception(), new Exception()));
        mailroom.start(Outgoing.class, Returns.class);
        mailroom.publish("a", new Returned(1));
        mailroom.publish("a", new Sent(2));
        await().atMost(PATIENCE).until(() -> mailroom.bean(ParkedEvents.class).waiting() == 2);
        mailroom.stop();
    }

    /** Events are published while the next replica starts, while both share the partitions, and while the previous one stops. */
    private void deploy(RunningMailroom previous, boolean returns, RunningMailroom next, Class<?>... handlers)
            throws Exception {
        var started = CompletableFuture.runAsync(() -> next.start(handlers));
        load(previous, returns, started::isDone);
        started.get();
        load(next, true, () -> hasReceivedEvents(next));
        int shared = published;
        load(next, true, () -> published > shared + 100);
        var stopped = CompletableFuture.runAsync(previous::stop);
        load(next, true, stopped::isDone);
        stopped.get();
    }

    private void load(RunningMailroom publisher, boolean returns, BooleanSupplier done) {
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(20)).until(() -> {
            int number = published++;
            publisher.publish(
                    "k" + number % KEYS, returns && number % 3 == 0 ? new Returned(number) : new Sent(number));
            return done.getAsBoolean();
        });
    }

    private static boolean hasReceivedEvents(RunningMailroom replica) {
        return replica.bean(MeterRegistry.class).get("paysaga.inbox.events").counters().stream()
                .anyMatch(counter -> counter.count() > 0);
    }

    private static List<Integer> journal(RunningMailroom mailroom) {
        return mailroom.jdbc.queryForList("select number from journal order by seq", Integer.class);
    }
}
