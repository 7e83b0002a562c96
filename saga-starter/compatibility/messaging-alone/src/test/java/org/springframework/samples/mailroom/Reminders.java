package org.springframework.samples.mailroom;

import dev.paysaga.saga.deadline.Deadlines;
import dev.paysaga.saga.inbox.EventHandler;
import dev.paysaga.saga.inbox.ReceivedEvent;
import dev.paysaga.saga.outbox.EventPublisher;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import org.springframework.beans.factory.annotation.Value;

/** A question waits for its reply until a deadline, which sends a reminder. */
class Reminders {
    static final String NAME = "reply";

    record Question(int seconds) {}

    record Reply() {}

    record Overdue(String text) {}

    record Reminder(String text) {}

    /** Key, text and tenant of each reminder. */
    final List<String> sent = new CopyOnWriteArrayList<>();

    volatile boolean broken;

    /** A reply is handled only while this can be acquired. */
    final ReentrantLock replying = new ReentrantLock();

    private final EventPublisher events;
    private final Deadlines deadlines;
    private final String topic;

    Reminders(EventPublisher events, Deadlines deadlines, @Value("${mail.topic}") String topic) {
        this.events = events;
        this.deadlines = deadlines;
        this.topic = topic;
    }

    @EventHandler(topic = "${mail.topic}")
    void ask(Question question, ReceivedEvent event) {
        deadlines.schedule(topic, event.key(), NAME, Duration.ofSeconds(question.seconds()), new Overdue("asked"));
    }

    @EventHandler(topic = "${mail.replies:${mail.topic}}")
    void reply(Reply reply, ReceivedEvent event) {
        failIfBroken();
        replying.lock();
        try {
            deadlines.cancel(topic, event.key(), NAME);
        } finally {
            replying.unlock();
        }
    }

    @EventHandler(topic = "${mail.topic}")
    void remind(Overdue overdue, ReceivedEvent event) {
        events.publish(topic, event.key(), new Reminder(overdue.text()));
        if (overdue.text().equals("fragile")) {
            failIfBroken();
        }
    }

    @EventHandler(topic = "${mail.topic}")
    void send(Reminder reminder, ReceivedEvent event) {
        sent.add(event.key() + " " + reminder.text() + " " + event.headers().get("tenant"));
    }

    private void failIfBroken() {
        if (broken) {
            throw new IllegalStateException("broken");
        }
    }
}
