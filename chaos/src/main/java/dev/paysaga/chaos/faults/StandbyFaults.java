package dev.paysaga.chaos.faults;

import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.StandbyMode;
import dev.paysaga.cli.processes.Standbys;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** Makes standbys lag, promotes them, and records the failovers. */
public final class StandbyFaults {

    private final Standbys standbys;
    private final StandbyMode mode;
    private final Databases databases;
    private final LossOperator operator;
    private final List<String> begun = new CopyOnWriteArrayList<>();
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
        this.operator = new LossOperator(
                LossOperator.of(databases), service -> losesCommits() ? Collections.frequency(begun, service) : 0);
    }

    public LossOperator operator() {
        return operator;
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
        counts.put(
                "refusals that needed an operator",
                operator.refusals().values().stream().mapToLong(Long::longValue).sum());
        return counts;
    }

    void lag(String service, Duration lasting) {
        try {
            standbys.lag(Databases.primary(service));
            Await.sleep(lasting);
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
            Await.sleep(lag);
            long discarded = transactions(service) - replicated;
            servers.forEach(supervisor::holdDown);
            begun.add(service);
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
