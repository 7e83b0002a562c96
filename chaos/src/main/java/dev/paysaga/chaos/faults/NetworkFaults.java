package dev.paysaga.chaos.faults;

import java.time.Duration;
import java.util.List;

/** Faults outside the processes of a system: of the connections between them, and of their clocks. */
public interface NetworkFaults extends AutoCloseable {

    /** The names of the connections that can be cut, such as {@code order→kafka}. */
    List<String> links();

    /**
     * Stops all packets of a connection without closing it.
     *
     * @throws IllegalArgumentException if it does not exist
     */
    void cut(String link);

    /** Lets packets pass again. */
    void mend(String link);

    /** Discards what a process had sent into a cut connection before it died. A real network has kept none of it. */
    default void discard(String link) {}

    /** The names of the connections that can be delayed. */
    List<String> slowLinks();

    /**
     * Delays all packets of a connection, in both directions.
     *
     * @param by zero for no delay
     */
    void slow(String link, Duration by);

    /** The additional replicas that can be started and stopped, such as {@code order#2}. */
    List<String> replicas();

    /** Whether the clocks of processes can be changed. */
    boolean hasClocks();

    /** Sets the wall clock of a process ahead or back, from its next start on. */
    void moveClock(String process, Duration by);

    /** A sentence for each fault that is not possible here, with the reason. */
    List<String> limits();

    /** Ends all faults. */
    @Override
    void close();
}
