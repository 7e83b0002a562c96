package org.springframework.samples.mailroom;

import dev.paysaga.saga.inbox.EventHandler;
import dev.paysaga.saga.inbox.ReceivedEvent;
import java.math.BigDecimal;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.data.jpa.autoconfigure.DataJpaRepositoriesAutoConfiguration;
import org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration;

/** An application in a package below {@code org.springframework}, like Spring's own samples. */
@EnableAutoConfiguration(exclude = {HibernateJpaAutoConfiguration.class, DataJpaRepositoriesAutoConfiguration.class})
class Mailroom {
    record Letter(String text) {}

    record Appointment(OffsetDateTime at, List<ZonedDateTime> reminders, BigDecimal fee) {}

    record Envelope<T>(T content) {}

    record Call(String key, long nanos) {}

    final List<Call> calls = new CopyOnWriteArrayList<>();
    final List<Object> handled = new CopyOnWriteArrayList<>();

    /** By key. */
    final Map<String, Exception> faults = new ConcurrentHashMap<>();

    @EventHandler(topic = "${mail.topic}")
    void read(Letter letter, ReceivedEvent event) throws Exception {
        calls.add(new Call(event.key(), System.nanoTime()));
        Exception fault = faults.get(event.key());
        if (fault != null) {
            throw fault;
        }
        handled.add(letter);
    }

    @EventHandler(topic = "${mail.topic}")
    void note(Appointment appointment) {
        handled.add(appointment);
    }

    @EventHandler(topic = "${mail.topic}")
    void open(Envelope<Letter> envelope) {
        handled.add(envelope);
    }
}
