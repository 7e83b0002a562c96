package dev.paysaga.chaos.faults;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** The kinds of faults. Their order is part of each seed's schedule, so add new ones at the end. */
public enum Fault {
    /** SIGKILL; the process is started again after a while. */
    KILL("killed"),
    /** SIGSTOP, and SIGCONT after a while: connections stay open without an answer. */
    PAUSE("paused"),
    /** A graceful stop and a start. */
    RESTART("restarted"),
    /** The server ends all connections to a database, including that of the relay. */
    CUT_CONNECTIONS("connections ended"),
    /** The connection between a service and its database or the broker is slow. */
    DELAY("slow"),
    /** No packets pass between a service and its database or the broker, but the connection stays open. */
    PARTITION("cut off"),
    /** A database cannot store another outbox row. */
    FULL_DISK("out of disk"),
    /** Existing records of a topic are published again, byte for byte. */
    REPLAY("published again"),
    /** A service is stopped, its offsets are set back in all partitions, and it is started again. */
    REWIND("read again"),
    /** A replica of a service is added for a while, or removed for a while. */
    REPLICA("added or taken away"),
    /** A service runs for a while with a wall clock that is minutes ahead or behind. */
    CLOCK("with a wrong clock"),
    /** Replication to a database's standby is cut for a while. */
    LAG("not replicated"),
    /** Replication is cut for a while; then the primary is killed and its standby promoted. */
    FAILOVER("failed over after lagging"),
    /** Kafka deletes all records of a topic, including some that a consumer has not read. */
    RECORDS_EXPIRED("records expired"),
    /** A topic with unread records is deleted and created again. */
    TOPIC_RECREATED("topic recreated"),
    /** A topic gets more partitions, and its producer uses them at once. */
    PARTITIONS_ADDED("partitions added"),
    /** The schema registry is killed, and starts again without its data. */
    REGISTRY_EMPTIED("registry emptied"),
    /** The broker is killed, and starts again without its data. */
    KAFKA_EMPTIED("Kafka emptied");

    private final String text;

    Fault(String text) {
        this.text = text;
    }

    /** What has happened to the target, such as {@code killed}. Reports contain this text. */
    public String text() {
        return text;
    }

    /** The name for {@code --faults}, such as {@code records-expired}. */
    public String optionName() {
        return text.toLowerCase(Locale.ROOT).replace(' ', '-');
    }

    /** The kinds of a run that names none. */
    public static Set<Fault> defaults() {
        return EnumSet.range(KILL, FAILOVER);
    }

    /** Whether its effect on the stack outlasts the run. Such a kind runs only when it is named. */
    public boolean isPermanent() {
        return !defaults().contains(this);
    }

    /** Whether it removes records from Kafka. */
    public boolean deletesRecords() {
        return needsUnreadRecords() || this == KAFKA_EMPTIED;
    }

    /** Whether it deletes a server's files, which only the embedded stack allows. */
    public boolean deletesFiles() {
        return this == REGISTRY_EMPTIED || this == KAFKA_EMPTIED;
    }

    boolean needsUnreadRecords() {
        return this == RECORDS_EXPIRED || this == TOPIC_RECREATED;
    }
}
