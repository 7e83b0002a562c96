package dev.paysaga.chaos.steps;

import static java.util.Objects.requireNonNull;

import dev.paysaga.cli.processes.Databases;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Holds orders from outside, with triggers in the services' databases. A <em>delay</em> keeps an order's events in a side table, so that
 * it waits before a step without blocking others. A <em>mark</em> identifies the step's transaction, which cannot commit while the
 * <em>gate</em> is closed.
 */
final class Holds {

    /** The first key of all advisory locks. The second is 0 for the gate, and a trial's id for its mark. */
    private static final int LOCKS = 0x53544550;

    private static final String ADVISORY = "from pg_locks where locktype = 'advisory' and classid = " + LOCKS;
    private static final String AT_GATE = "select pid " + ADVISORY + " and objid = 0 and not granted";
    private static final String OF_SERVICE = "for each row when (session_user <> '" + Databases.ADMINISTRATOR + "')";

    private final Sessions sessions;

    Holds(Sessions sessions) {
        this.sessions = sessions;
    }

    /** One table per transaction, because locking two could deadlock with a service. */
    void install() {
        remove();
        for (String service : Databases.SERVICES) {
            sessions.execute(service, functions());
            sessions.execute(
                    service,
                    "create trigger chaos_delay before insert on outbox " + OF_SERVICE
                            + " execute function chaos_steps.delay()");
            for (String table : List.of("inbox", "outbox")) {
                sessions.execute(
                        service,
                        "create trigger chaos_mark after insert on %s %s execute function chaos_steps.mark('%s')"
                                .formatted(table, OF_SERVICE, table));
            }
        }
        sessions.execute("account", """
                create trigger chaos_mark after update on card_payments for each row when (new.hinted > old.hinted or new.hints > old.hints)
                execute function chaos_steps.mark('callback')
                """);
    }

    /** Also publishes the events that an interrupted run has left delayed. */
    void remove() {
        List<String> installed = Databases.SERVICES.stream()
                .filter(service -> !sessions.texts(
                                service, "select nspname from pg_namespace where nspname = 'chaos_steps'")
                        .isEmpty())
                .toList();
        for (String service : installed) {
            sessions.execute(service, "drop trigger if exists chaos_delay on outbox; select chaos_steps.forward(null)");
            for (String table : List.of("inbox", "outbox", "card_payments")) {
                sessions.execute(service, "drop trigger if exists chaos_mark on " + table);
            }
            sessions.execute(service, "drop schema chaos_steps cascade");
        }
    }

    /** Delays the order's events in this service, from the first one of this type on. */
    void delay(String service, Trial trial, String type) {
        sessions.execute(service, rule(trial, type, ""));
    }

    /** Moves the delay from OrderPlaced to this event. */
    void runUntil(Step.ByEvent event, Trial trial) {
        boolean own = event.producer().equals("order");
        if (!own) {
            delay(event.producer(), trial, event.type());
        }
        sessions.execute("order", rule(trial, own ? event.type() : "", "") + forwarding(List.of(trial)));
    }

    /** The id of the delayed event that the order waits for; empty if it is not written yet. */
    String input(Step.ByEvent event, Trial trial) {
        return String.join(
                "",
                sessions.texts(
                        event.producer(),
                        "select id from chaos_steps.delayed where of_order = ? and event_type = ? order by seq limit 1",
                        trial.id,
                        event.type()));
    }

    /** Marks the steps, and keeps the other services from taking their orders any further. */
    void mark(List<Trial> trials) {
        for (String service : Databases.SERVICES) {
            sessions.execute(
                    service,
                    trials.stream()
                            .map(trial -> service.equals(trial.step.service())
                                    ? rule(trial, "", markOf(trial))
                                    : rule(trial, "*", ""))
                            .collect(Collectors.joining()));
        }
    }

    private static String markOf(Trial trial) {
        return switch (trial.step.kind()) {
            case EVENT -> trial.input;
            case CALLBACK -> "callback";
            case REQUEST, RESPONSE -> trial.step.firstEvent();
        };
    }

    /** Gives these orders their cues. */
    void cue(List<Trial> trials) {
        trials.forEach(Trial::releaseClient);
        for (String service : Databases.SERVICES) {
            sessions.execute(
                    service,
                    forwarding(trials.stream()
                            .filter(trial -> trial.step.consumesFrom(service))
                            .toList()));
        }
    }

    /** Lets all orders run to their ends. */
    void releaseAll() {
        Databases.SERVICES.forEach(this::openGate);
        Databases.SERVICES.forEach(service ->
                sessions.execute(service, "delete from chaos_steps.orders; select chaos_steps.forward(null)"));
    }

    void closeGate(String service) {
        sessions.execute(service, "select pg_advisory_lock(" + LOCKS + ", 0)");
    }

    void openGate(String service) {
        sessions.execute(service, "select pg_advisory_unlock_all()");
    }

    boolean isAtGate(Trial trial) {
        return !sessions.texts(
                        trial.step.service(),
                        AT_GATE + " intersect select pid " + ADVISORY + " and objid = " + trial.id)
                .isEmpty();
    }

    /** PostgreSQL does the same by itself once it notices that their client is dead, which takes seconds. */
    void abortAtGate(String service) {
        sessions.execute(service, "select pg_terminate_backend(pid, 10000) from (" + AT_GATE + ") waiting");
    }

    boolean isCommitted(Trial trial) {
        return !reached(trial, "select id from chaos_steps.reached r where").isEmpty();
    }

    boolean isRecordedByRelay(Trial trial) {
        return !reached(trial, "select r.id from chaos_steps.reached r, relay_state where tx < watermark and")
                .isEmpty();
    }

    /** The ids of the order's events that the step has committed. */
    List<String> events(Trial trial) {
        return reached(trial, """
                select e.id from chaos_steps.reached r join chaos_steps.orders o using (id) join outbox e using (tx)
                where chaos_steps.concerns(o, e.aggregate_id, e.payload) and""");
    }

    private List<String> reached(Trial trial, String query) {
        return sessions.texts(trial.step.service(), query + " r.id = ?", trial.id);
    }

    private static String rule(Trial trial, String delayFrom, String mark) {
        return """
                insert into chaos_steps.orders values (%d, '%s', '%s', '%s', '%s')
                on conflict (id) do update set order_id = excluded.order_id, delay_from = excluded.delay_from, mark = excluded.mark;
                """.formatted(trial.id, trial.number, trial.orderId(), delayFrom, mark);
    }

    private static String forwarding(List<Trial> trials) {
        return "select chaos_steps.forward('" + Sessions.array(trials.stream().map(trial -> trial.id)) + "')";
    }

    private static String functions() {
        try (InputStream script = requireNonNull(Holds.class.getResourceAsStream("holds.sql"))) {
            return new String(script.readAllBytes(), StandardCharsets.UTF_8).replace("{locks}", String.valueOf(LOCKS));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
