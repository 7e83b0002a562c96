package dev.paysaga.chaos.faults;

import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.StandbyMode;
import dev.paysaga.cli.processes.Standbys;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** Makes standbys lag, promotes them, and records the failovers. */
public final class StandbyFaults {

    /** An asynchronous standby should lack this many transactions, even if another fault has stopped its service for a while. */
    private static final int LEAST_LAG = 20;

    private static final Duration LONGEST_EXTRA_LAG = Duration.ofSeconds(45);

    private final Standbys standbys;
    private final StandbyMode mode;
    private final Databases databases;
    private final List<Failover> failovers = new CopyOnWriteArrayList<>();

    /**
     * A completed failover.
     *
     * @param from before replication was cut
     * @param until after the standby was promoted
     * @param discarded write transactions that ended on the old primary during the lag
     */
    public record Failover(String service, Instant from, Instant until, long discarded) {}

    public StandbyFaults(Standbys standbys, StandbyMode mode, Databases databases) {
        this.standbys = standbys;
        this.mode = mode;
        this.databases = databases;
    }

    /** Whether a failover may lose acknowledged commits. */
    public boolean losesCommits() {
        return mode == StandbyMode.ASYNC;
    }

    public List<Failover> failovers() {
        return List.copyOf(failovers);
    }

    /** Rows for the report. */
    public Map<String, Long> counts() {
        var counts = new LinkedHashMap<String, Long>();
        for (String service : Databases.ALL) {
            List<Failover> own = failovers.stream()
                    .filter(failover -> failover.service().equals(service))
                    .toList();
            counts.put("failovers of " + Databases.primary(service), (long) own.size());
            if (losesCommits()) {
                counts.put(
                        "  transactions discarded in " + Databases.primary(service),
                        own.stream().mapToLong(Failover::discarded).sum());
            }
        }
        return counts;
    }

    void lag(String service, Duration lasting) {
        try {
            standbys.lag(Databases.primary(service));
            FaultInjector.waitFor(lasting);
        } finally {
            standbys.endLag(Databases.primary(service));
        }
    }

    void failOver(String service, Duration lag, ProcessSupervisor supervisor) {
        String primary = Databases.primary(service);
        List<String> servers = List.of(primary, Databases.standby(service));
        Instant from = Instant.now();
        try {
            standbys.lag(primary);
            long replicated = transactions(service);
            FaultInjector.waitFor(lag);
            if (losesCommits()) {
                Await.holds(LONGEST_EXTRA_LAG, () -> {
                    FaultInjector.waitFor(Duration.ofSeconds(1));
                    return transactions(service) - replicated >= LEAST_LAG;
                });
            }
            long discarded = transactions(service) - replicated;
            servers.forEach(supervisor::holdDown);
            standbys.failOver(primary);
            failovers.add(new Failover(service, from, Instant.now(), discarded));
        } finally {
            servers.forEach(supervisor::release);
            standbys.endLag(primary);
        }
    }

    private long transactions(String service) {
        try {
            return databases.number(service, "select pg_snapshot_xmax(pg_current_snapshot())::text::bigint");
        } catch (SQLException e) {
            throw new IllegalStateException("cannot measure the lag: " + e.getMessage(), e);
        }
    }
}
