package dev.paysaga.cli.processes.embedded;

import dev.paysaga.cli.processes.Ports;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A kind of process of the stack: how it is prepared, started and checked.
 */
interface StackProcess {

    /** The name on the command line: {@code order}, {@code account#2}, {@code order-db}. */
    String name();

    /** All ports that it will use. The first one is for clients. */
    List<Ports.Port> ports();

    /** The names of the processes that must be ready before this one starts. */
    default List<String> needs() {
        return List.of();
    }

    /** Does the slow parts of a first {@link #prepare} early, while the processes that this one needs are starting. */
    default void prepareFiles() {}

    /** Prepares a start: unpacks files, formats storage, removes the remains of a crash. */
    Command prepare();

    /** Checks once, without waiting, whether the process is ready. */
    boolean ready();

    /** Called at each start when the process is ready, before others use it; creates databases or topics that are missing. */
    default void complete() {}

    /** The signal for a graceful stop. */
    default String stopSignal() {
        return "TERM";
    }

    /**
     * The command that starts the process.
     *
     * @param environment variables in addition to those of the command line
     * @param archive is written when the process stops; null for none
     */
    record Command(
            List<String> words,
            Map<String, String> environment,
            Path directory,
            @Nullable ClassArchive archive) {}
}
