package dev.paysaga.console.differences;

import dev.paysaga.console.client.Reply;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Function;
import org.springframework.http.HttpStatus;

/** The services that have not responded since the console's start. It can be ready before them. For use by one thread. */
final class StartingServices {

    /** After that, a service counts as down, and reconciliation must report it. */
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(2);

    private final Function<List<String>, List<? extends Reply<?>>> ask;
    private final InstantSource clock;
    private final Instant waitEnds;
    private List<String> silent;

    /** @param ask sends a request to each of the given services */
    StartingServices(List<String> services, Function<List<String>, List<? extends Reply<?>>> ask, InstantSource clock) {
        this.silent = List.copyOf(services);
        this.ask = ask;
        this.clock = clock;
        this.waitEnds = clock.instant().plus(LONGEST_WAIT);
    }

    /** Asks those that have not responded yet. Once it is false, it stays false and sends nothing. */
    boolean areAwaited() {
        if (!silent.isEmpty()) {
            silent = clock.instant().isBefore(waitEnds) ? stillSilent() : List.of();
        }
        return !silent.isEmpty();
    }

    /** A proxy responds with a server error for a service that is starting. */
    private List<String> stillSilent() {
        try {
            return ask.apply(silent).stream()
                    .filter(reply -> !reply.isAnswered() || reply.status() >= HttpStatus.INTERNAL_SERVER_ERROR.value())
                    .map(Reply::service)
                    .toList();
        } catch (RuntimeException misconfigured) {
            // Waiting cannot supply a token or an address. Reconciliation fails in the same way, and stores the cause.
            return List.of();
        }
    }
}
