package dev.paysaga.chaos.bench.yardstick;

import dev.paysaga.cli.processes.Databases;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** Relays the outboxes of all services by polling, in place of the services' own relays. */
public final class Pollers {

    private Pollers() {}

    /** Waits for the end of the measurement. */
    @FunctionalInterface
    public interface End {
        void await() throws IOException;
    }

    /**
     * Relays until the end, and then lets the services go on.
     *
     * @param interval the pause after a poll that found nothing
     * @param relaying called when all outboxes are taken over
     */
    public static void run(Databases databases, String bootstrapServers, Duration interval, Runnable relaying, End end)
            throws SQLException, IOException, InterruptedException {
        var relays = new ArrayList<PollingRelay>();
        try (var threads = Executors.newFixedThreadPool(Databases.SERVICES.size())) {
            var running = new ArrayList<Future<?>>();
            try {
                for (String service : Databases.SERVICES) {
                    var relay = new PollingRelay(databases.administer(service), service, bootstrapServers, interval);
                    relays.add(relay);
                    running.add(threads.submit((Callable<@Nullable Void>) () -> {
                        relay.run();
                        return null;
                    }));
                }
                relaying.run();
                end.await();
            } finally {
                relays.forEach(PollingRelay::stop);
            }
            awaitAll(running);
        } finally {
            for (PollingRelay relay : relays) {
                relay.close();
            }
        }
    }

    private static void awaitAll(List<Future<?>> running) throws InterruptedException {
        for (Future<?> relay : running) {
            try {
                relay.get();
            } catch (ExecutionException e) {
                throw new IllegalStateException("an outbox was not relayed to the end", e.getCause());
            }
        }
    }
}
